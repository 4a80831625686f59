; made from 08894025fb939b336839ec4cf62ac273fd0843f515d2885c1870abbe2f3a24d2
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define i64 @sweep(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = sub i64 %5, %4
  %8 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %9 = getelementptr i8, ptr %0, i64 360
  %10 = getelementptr i8, ptr %0, i64 80
  %11 = inttoptr i64 %2 to ptr
  br label %12
12:
  %13 = phi i64 [ %4, %6 ], [ %18, %17 ]
  %14 = phi i64 [ %8, %6 ], [ %19, %17 ]
  %15 = phi i64 [ 0, %6 ], [ %28, %17 ]
  %16 = icmp sgt i64 %14, 0
  br i1 %16, label %31, label %36
17:
  %18 = add i64 %13, 1
  %19 = add nsw i64 %14, -1
  %20 = load i64, ptr %10, align 8
  %21 = load i64, ptr %0, align 8
  %22 = shl i64 %13, 3
  %23 = mul i64 %22, %21
  %24 = add nsw i64 %23, %20
  %25 = xor i64 %15, -1
  %26 = and i64 %3, %25
  %27 = tail call i64 %11(i64 %24, i64 0, i64 %26)
  %28 = or i64 %27, %15
  %29 = and i64 %28, %3
  %30 = icmp eq i64 %29, %3
  br i1 %30, label %36, label %12
31:
  %32 = load i64, ptr %9, align 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %17, label %36
36:
  %37 = phi i64 [ %15, %12 ], [ %15, %31 ], [ %28, %17 ]
  ret i64 %37
}
define internal fastcc void @0(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3) nounwind {
  %5 = load i64, ptr %1, align 8
  %6 = getelementptr i8, ptr %1, i64 264
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %3, 1
  br i1 %8, label %90, label %9
9:
  %10 = getelementptr i8, ptr %1, i64 360
  %11 = shl i64 %5, 3
  %12 = getelementptr i8, ptr %1, i64 256
  %13 = add nsw i64 %5, -1
  %14 = icmp slt i64 %5, 2
  %15 = and i64 %13, -9223372036854775807
  %16 = icmp eq i64 %15, 1
  %17 = lshr i64 %13, 1
  %18 = zext i1 %16 to i64
  %19 = add nuw nsw i64 %17, %18
  %20 = and i64 %5, 1
  %21 = icmp eq i64 %20, 0
  %22 = shl i64 %13, 3
  %23 = icmp sgt i64 %5, 3
  %24 = and i64 %5, 2
  %25 = icmp eq i64 %24, 0
  %26 = getelementptr i8, ptr %1, i64 32
  %27 = getelementptr i8, ptr %1, i64 40
  %28 = icmp eq i64 %19, 0
  %29 = select i1 %14, i1 true, i1 %28
  br label %92
30:
  %31 = mul i64 %11, %94
  %32 = add nsw i64 %31, %2
  %33 = load i64, ptr %12, align 8
  br i1 %29, label %34, label %55
34:
  %35 = phi i64 [ -7046029254386353131, %30 ], [ %77, %57 ]
  br i1 %21, label %41, label %36
36:
  %37 = add i64 %32, %22
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = xor i64 %39, %35
  br label %41
41:
  %42 = phi i64 [ %40, %36 ], [ %35, %34 ]
  %43 = lshr i64 %42, 32
  %44 = xor i64 %43, %42
  %45 = mul i64 %44, -2960836687051489901
  %46 = lshr i64 %45, 32
  %47 = xor i64 %46, %45
  %48 = mul i64 %47, -2960836687051489901
  %49 = lshr i64 %48, 32
  %50 = xor i64 %49, %48
  %51 = or i64 %50, 4294967296
  %52 = and i64 %51, %7
  %53 = mul i64 %11, %52
  %54 = add nsw i64 %53, %33
  br i1 %23, label %100, label %117
55:
  %56 = add i64 %32, 8
  br label %57
57:
  %58 = phi i64 [ -7046029254386353131, %55 ], [ %77, %57 ]
  %59 = phi i64 [ %19, %55 ], [ %61, %57 ]
  %60 = phi i64 [ 0, %55 ], [ %62, %57 ]
  %61 = add nsw i64 %59, -1
  %62 = add nuw i64 %60, 2
  %63 = shl i64 %60, 3
  %64 = add i64 %63, %32
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = xor i64 %66, -2960836687051489901
  %68 = add i64 %56, %63
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = xor i64 %70, %58
  %72 = zext i64 %67 to i128
  %73 = zext i64 %71 to i128
  %74 = mul nuw i128 %73, %72
  %75 = lshr i128 %74, 64
  %76 = xor i128 %75, %74
  %77 = trunc i128 %76 to i64
  %78 = icmp sgt i64 %59, 1
  br i1 %78, label %57, label %34
79:
  %80 = load i64, ptr %26, align 8
  %81 = mul i64 %11, %93
  %82 = add nsw i64 %81, %2
  %83 = load i64, ptr %27, align 8
  %84 = inttoptr i64 %80 to ptr
  %85 = tail call i64 %84(i64 %32, i64 %82, i64 %83)
  %86 = add nsw i64 %93, 1
  br label %87
87:
  %88 = phi i64 [ %86, %79 ], [ %93, %180 ]
  %89 = icmp eq i64 %95, %3
  br i1 %89, label %90, label %92
90:
  %91 = phi i64 [ 0, %4 ], [ %93, %92 ], [ %88, %87 ]
  store i64 %91, ptr %0, align 8
  ret void
92:
  %93 = phi i64 [ 0, %9 ], [ %88, %87 ]
  %94 = phi i64 [ 0, %9 ], [ %95, %87 ]
  %95 = add nuw nsw i64 %94, 1
  %96 = load i64, ptr %10, align 8
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %30, label %90
100:
  %101 = phi i64 [ %113, %100 ], [ 0, %41 ]
  %102 = phi i64 [ %114, %100 ], [ 0, %41 ]
  %103 = shl nsw i64 %102, 3
  %104 = add nsw i64 %103, %32
  %105 = add nsw i64 %103, %54
  %106 = inttoptr i64 %104 to ptr
  %107 = load <4 x i64>, ptr %106, align 8
  %108 = inttoptr i64 %105 to ptr
  %109 = load <4 x i64>, ptr %108, align 8
  %110 = icmp ne <4 x i64> %107, %109
  %111 = bitcast <4 x i1> %110 to i4
  %112 = zext i4 %111 to i64
  %113 = or i64 %101, %112
  %114 = add nuw nsw i64 %102, 4
  %115 = add nuw nsw i64 %102, 8
  %116 = icmp sgt i64 %115, %5
  br i1 %116, label %117, label %100
117:
  %118 = phi i64 [ 0, %41 ], [ %113, %100 ]
  %119 = phi i64 [ 0, %41 ], [ %114, %100 ]
  br i1 %25, label %133, label %120
120:
  %121 = shl nsw i64 %119, 3
  %122 = add nsw i64 %121, %32
  %123 = add nsw i64 %121, %54
  %124 = inttoptr i64 %122 to ptr
  %125 = load <2 x i64>, ptr %124, align 8
  %126 = inttoptr i64 %123 to ptr
  %127 = load <2 x i64>, ptr %126, align 8
  %128 = icmp ne <2 x i64> %125, %127
  %129 = bitcast <2 x i1> %128 to i2
  %130 = zext i2 %129 to i64
  %131 = or i64 %118, %130
  %132 = add nsw i64 %119, 2
  br label %133
133:
  %134 = phi i64 [ %131, %120 ], [ %118, %117 ]
  %135 = phi i64 [ %132, %120 ], [ %119, %117 ]
  br i1 %21, label %147, label %136
136:
  %137 = shl i64 %135, 3
  %138 = add i64 %137, %32
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = add i64 %137, %54
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp ne i64 %140, %143
  %145 = zext i1 %144 to i64
  %146 = or i64 %134, %145
  br label %147
147:
  %148 = phi i64 [ %146, %136 ], [ %134, %133 ]
  %149 = icmp eq i64 %148, 0
  br i1 %23, label %150, label %161
150:
  %151 = phi i64 [ %158, %150 ], [ 0, %147 ]
  %152 = shl nsw i64 %151, 3
  %153 = add nsw i64 %152, %32
  %154 = add nsw i64 %152, %54
  %155 = inttoptr i64 %154 to ptr
  %156 = inttoptr i64 %153 to ptr
  %157 = load <4 x i64>, ptr %156, align 8
  store <4 x i64> %157, ptr %155, align 8
  %158 = add nuw nsw i64 %151, 4
  %159 = add nuw nsw i64 %151, 8
  %160 = icmp sgt i64 %159, %5
  br i1 %160, label %161, label %150
161:
  %162 = phi i64 [ 0, %147 ], [ %158, %150 ]
  br i1 %25, label %171, label %163
163:
  %164 = shl nsw i64 %162, 3
  %165 = add nsw i64 %164, %32
  %166 = add nsw i64 %164, %54
  %167 = inttoptr i64 %166 to ptr
  %168 = inttoptr i64 %165 to ptr
  %169 = load <2 x i64>, ptr %168, align 8
  store <2 x i64> %169, ptr %167, align 8
  %170 = add nsw i64 %162, 2
  br label %171
171:
  %172 = phi i64 [ %170, %163 ], [ %162, %161 ]
  br i1 %21, label %180, label %173
173:
  %174 = shl i64 %172, 3
  %175 = add i64 %174, %32
  %176 = inttoptr i64 %175 to ptr
  %177 = load i64, ptr %176, align 8
  %178 = add i64 %174, %54
  %179 = inttoptr i64 %178 to ptr
  store i64 %177, ptr %179, align 8
  br label %180
180:
  br i1 %149, label %87, label %79
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, ptr %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 128
  %7 = load i64, ptr %6, align 8
  %8 = load i64, ptr %1, align 8
  %9 = icmp sgt i64 %8, 3
  %10 = getelementptr i8, ptr %1, i64 392
  %11 = load i64, ptr %10, align 8
  %12 = icmp slt i64 %11, %8
  %13 = select i1 %9, i1 true, i1 %12
  %14 = getelementptr i8, ptr %1, i64 80
  %15 = load i64, ptr %14, align 8
  %16 = getelementptr i8, ptr %1, i64 104
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %1, i64 240
  %19 = load i64, ptr %18, align 8
  %20 = getelementptr i8, ptr %1, i64 144
  %21 = load i64, ptr %20, align 8
  %22 = getelementptr i8, ptr %1, i64 112
  %23 = load i64, ptr %22, align 8
  br i1 %13, label %24, label %208
24:
  %25 = shl nsw i64 %8, 3
  %26 = shl i64 64, %23
  %27 = add nsw i64 %26, -1
  %28 = getelementptr i8, ptr %1, i64 120
  %29 = load i64, ptr %28, align 8
  %30 = icmp slt i64 %4, 1
  br i1 %30, label %186, label %31
31:
  %32 = sub nsw i64 64, %23
  %33 = icmp sgt i64 %11, 3
  %34 = and i64 %11, 2
  %35 = icmp eq i64 %34, 0
  %36 = and i64 %11, 1
  %37 = icmp eq i64 %36, 0
  %38 = and i64 %8, 2
  %39 = icmp eq i64 %38, 0
  %40 = and i64 %8, 1
  %41 = icmp eq i64 %40, 0
  %42 = getelementptr i8, ptr %1, i64 96
  %43 = getelementptr i8, ptr %1, i64 152
  br label %193
44:
  %45 = phi i64 [ 0, %193 ], [ %131, %128 ]
  %46 = phi i64 [ %205, %193 ], [ %130, %128 ]
  %47 = add nsw i64 %46, %17
  %48 = inttoptr i64 %47 to ptr
  %49 = load <8 x i64>, ptr %48, align 64
  %50 = xor <8 x i64> %49, %207
  %51 = icmp ult <8 x i64> %50, splat (i64 4294967296)
  %52 = bitcast <8 x i1> %51 to i8
  %53 = icmp eq i8 %52, 0
  br i1 %53, label %124, label %54
54:
  %55 = zext i8 %52 to i64
  br label %56
56:
  %57 = phi i64 [ %55, %54 ], [ %118, %114 ]
  %58 = tail call i64 @llvm.cttz.i64(i64 %57, i1 false)
  %59 = shl nuw nsw i64 %58, 3
  %60 = add i64 %59, %47
  %61 = inttoptr i64 %60 to ptr
  %62 = load i64, ptr %61, align 8
  %63 = and i64 %62, 4294967295
  %64 = add nsw i64 %63, -1
  %65 = mul nsw i64 %64, %25
  %66 = add nsw i64 %65, %15
  br i1 %33, label %67, label %84
67:
  %68 = phi i64 [ %81, %67 ], [ 0, %56 ]
  %69 = phi i64 [ %80, %67 ], [ 0, %56 ]
  %70 = shl nsw i64 %68, 3
  %71 = add nsw i64 %70, %66
  %72 = add nsw i64 %70, %203
  %73 = inttoptr i64 %71 to ptr
  %74 = load <4 x i64>, ptr %73, align 8
  %75 = inttoptr i64 %72 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = icmp ne <4 x i64> %74, %76
  %78 = bitcast <4 x i1> %77 to i4
  %79 = zext i4 %78 to i64
  %80 = or i64 %69, %79
  %81 = add nuw nsw i64 %68, 4
  %82 = add nuw nsw i64 %68, 8
  %83 = icmp sgt i64 %82, %11
  br i1 %83, label %84, label %67
84:
  %85 = phi i64 [ 0, %56 ], [ %81, %67 ]
  %86 = phi i64 [ 0, %56 ], [ %80, %67 ]
  br i1 %35, label %100, label %87
87:
  %88 = shl nsw i64 %85, 3
  %89 = add nsw i64 %88, %66
  %90 = add nsw i64 %88, %203
  %91 = inttoptr i64 %89 to ptr
  %92 = load <2 x i64>, ptr %91, align 8
  %93 = inttoptr i64 %90 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = icmp ne <2 x i64> %92, %94
  %96 = bitcast <2 x i1> %95 to i2
  %97 = zext i2 %96 to i64
  %98 = or i64 %86, %97
  %99 = add nsw i64 %85, 2
  br label %100
100:
  %101 = phi i64 [ %99, %87 ], [ %85, %84 ]
  %102 = phi i64 [ %98, %87 ], [ %86, %84 ]
  br i1 %37, label %114, label %103
103:
  %104 = shl i64 %101, 3
  %105 = add i64 %104, %66
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = add i64 %104, %203
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp ne i64 %107, %110
  %112 = zext i1 %111 to i64
  %113 = or i64 %102, %112
  br label %114
114:
  %115 = phi i64 [ %113, %103 ], [ %102, %100 ]
  %116 = icmp eq i64 %115, 0
  %117 = add nsw i64 %57, -1
  %118 = and i64 %117, %57
  %119 = icmp eq i64 %118, 0
  %120 = select i1 %119, i1 true, i1 %116
  br i1 %120, label %121, label %56
121:
  %122 = xor i1 %119, true
  %123 = select i1 %122, i1 true, i1 %116
  br i1 %123, label %189, label %124
124:
  %125 = icmp eq <8 x i64> %49, zeroinitializer
  %126 = bitcast <8 x i1> %125 to i8
  %127 = icmp eq i8 %126, 0
  br i1 %127, label %128, label %132
128:
  %129 = add nsw i64 %46, 64
  %130 = and i64 %129, %27
  %131 = add nuw nsw i64 %45, 1
  br label %44
132:
  %133 = icmp eq i64 %195, %21
  br i1 %133, label %134, label %135
134:
  store i64 1, ptr %43, align 8
  br label %189
135:
  %136 = mul nsw i64 %195, %25
  %137 = add nsw i64 %136, %15
  br i1 %9, label %138, label %149
138:
  %139 = phi i64 [ %146, %138 ], [ 0, %135 ]
  %140 = shl nsw i64 %139, 3
  %141 = add nsw i64 %140, %203
  %142 = add nsw i64 %140, %137
  %143 = inttoptr i64 %142 to ptr
  %144 = inttoptr i64 %141 to ptr
  %145 = load <4 x i64>, ptr %144, align 8
  store <4 x i64> %145, ptr %143, align 8
  %146 = add nuw nsw i64 %139, 4
  %147 = add nuw nsw i64 %139, 8
  %148 = icmp sgt i64 %147, %8
  br i1 %148, label %149, label %138
149:
  %150 = phi i64 [ 0, %135 ], [ %146, %138 ]
  br i1 %39, label %159, label %151
151:
  %152 = shl nsw i64 %150, 3
  %153 = add nsw i64 %152, %203
  %154 = add nsw i64 %152, %137
  %155 = inttoptr i64 %154 to ptr
  %156 = inttoptr i64 %153 to ptr
  %157 = load <2 x i64>, ptr %156, align 8
  store <2 x i64> %157, ptr %155, align 8
  %158 = add nsw i64 %150, 2
  br label %159
159:
  %160 = phi i64 [ %158, %151 ], [ %150, %149 ]
  br i1 %41, label %168, label %161
161:
  %162 = shl i64 %160, 3
  %163 = add i64 %162, %203
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = add i64 %162, %137
  %167 = inttoptr i64 %166 to ptr
  store i64 %165, ptr %167, align 8
  br label %168
168:
  %169 = load i64, ptr %42, align 8
  %170 = shl i64 %196, 2
  %171 = add i64 %170, %3
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = shl i64 %195, 2
  %175 = add i64 %169, %174
  %176 = inttoptr i64 %175 to ptr
  store i32 %173, ptr %176, align 4
  %177 = add nsw i64 %195, 1
  %178 = tail call i8 @llvm.cttz.i8(i8 %126, i1 true)
  %179 = and i64 %201, -4294967296
  %180 = or i64 %179, %177
  %181 = shl nuw nsw i8 %178, 3
  %182 = zext nneg i8 %181 to i64
  %183 = add i64 %47, %182
  %184 = inttoptr i64 %183 to ptr
  store i64 %180, ptr %184, align 8
  %185 = tail call i64 @llvm.smax.i64(i64 %45, i64 %194)
  br label %189
186:
  %187 = phi i64 [ %7, %24 ], [ %190, %189 ]
  %188 = phi i64 [ %29, %24 ], [ %191, %189 ]
  store i64 %187, ptr %6, align 8
  store i64 %188, ptr %28, align 8
  br label %514
189:
  %190 = phi i64 [ %177, %168 ], [ %21, %134 ], [ %195, %121 ]
  %191 = phi i64 [ %185, %168 ], [ %194, %134 ], [ %194, %121 ]
  %192 = icmp eq i64 %197, %4
  br i1 %192, label %186, label %193
193:
  %194 = phi i64 [ %29, %31 ], [ %191, %189 ]
  %195 = phi i64 [ %7, %31 ], [ %190, %189 ]
  %196 = phi i64 [ 0, %31 ], [ %197, %189 ]
  %197 = add nuw nsw i64 %196, 1
  %198 = shl i64 %196, 3
  %199 = add i64 %198, %19
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = mul nsw i64 %196, %25
  %203 = add nsw i64 %202, %2
  %204 = lshr i64 %201, %32
  %205 = shl nsw i64 %204, 6
  %206 = insertelement <8 x i64> poison, i64 %201, i64 0
  %207 = shufflevector <8 x i64> %206, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %44
208:
  %209 = shl i64 64, %23
  %210 = add nsw i64 %209, -1
  %211 = getelementptr i8, ptr %1, i64 120
  %212 = load i64, ptr %211, align 8
  %213 = icmp slt i64 %4, 1
  switch i64 %8, label %405 [
    i64 1, label %214
    i64 2, label %308
  ]
214:
  br i1 %213, label %286, label %215
215:
  %216 = sub nsw i64 64, %23
  %217 = add i64 %15, -8
  %218 = getelementptr i8, ptr %1, i64 96
  %219 = getelementptr i8, ptr %1, i64 152
  br label %293
220:
  %221 = phi i64 [ 0, %293 ], [ %260, %257 ]
  %222 = phi i64 [ %304, %293 ], [ %259, %257 ]
  %223 = add nsw i64 %222, %17
  %224 = inttoptr i64 %223 to ptr
  %225 = load <8 x i64>, ptr %224, align 64
  %226 = xor <8 x i64> %225, %306
  %227 = icmp ult <8 x i64> %226, splat (i64 4294967296)
  %228 = bitcast <8 x i1> %227 to i8
  %229 = icmp eq i8 %228, 0
  br i1 %229, label %253, label %230
230:
  %231 = zext i8 %228 to i64
  %232 = load i64, ptr %307, align 8
  br label %233
233:
  %234 = phi i64 [ %231, %230 ], [ %247, %233 ]
  %235 = tail call i64 @llvm.cttz.i64(i64 %234, i1 false)
  %236 = shl nuw nsw i64 %235, 3
  %237 = add i64 %236, %223
  %238 = inttoptr i64 %237 to ptr
  %239 = load i64, ptr %238, align 8
  %240 = shl i64 %239, 3
  %241 = and i64 %240, 34359738360
  %242 = add i64 %217, %241
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = icmp eq i64 %244, %232
  %246 = add nsw i64 %234, -1
  %247 = and i64 %246, %234
  %248 = icmp eq i64 %247, 0
  %249 = select i1 %248, i1 true, i1 %245
  br i1 %249, label %250, label %233
250:
  %251 = xor i1 %248, true
  %252 = select i1 %251, i1 true, i1 %245
  br i1 %252, label %289, label %253
253:
  %254 = icmp eq <8 x i64> %225, zeroinitializer
  %255 = bitcast <8 x i1> %254 to i8
  %256 = icmp eq i8 %255, 0
  br i1 %256, label %257, label %261
257:
  %258 = add nsw i64 %222, 64
  %259 = and i64 %258, %210
  %260 = add nuw nsw i64 %221, 1
  br label %220
261:
  %262 = icmp eq i64 %295, %21
  br i1 %262, label %263, label %264
263:
  store i64 1, ptr %219, align 8
  br label %289
264:
  %265 = shl nsw i64 %295, 3
  %266 = add nsw i64 %265, %15
  %267 = load i64, ptr %307, align 8
  %268 = inttoptr i64 %266 to ptr
  store i64 %267, ptr %268, align 8
  %269 = load i64, ptr %218, align 8
  %270 = shl i64 %296, 2
  %271 = add i64 %270, %3
  %272 = inttoptr i64 %271 to ptr
  %273 = load i32, ptr %272, align 4
  %274 = shl i64 %295, 2
  %275 = add i64 %269, %274
  %276 = inttoptr i64 %275 to ptr
  store i32 %273, ptr %276, align 4
  %277 = add nsw i64 %295, 1
  %278 = tail call i8 @llvm.cttz.i8(i8 %255, i1 true)
  %279 = and i64 %301, -4294967296
  %280 = or i64 %279, %277
  %281 = shl nuw nsw i8 %278, 3
  %282 = zext nneg i8 %281 to i64
  %283 = add i64 %223, %282
  %284 = inttoptr i64 %283 to ptr
  store i64 %280, ptr %284, align 8
  %285 = tail call i64 @llvm.smax.i64(i64 %221, i64 %294)
  br label %289
286:
  %287 = phi i64 [ %7, %214 ], [ %290, %289 ]
  %288 = phi i64 [ %212, %214 ], [ %291, %289 ]
  store i64 %287, ptr %6, align 8
  store i64 %288, ptr %211, align 8
  br label %514
289:
  %290 = phi i64 [ %277, %264 ], [ %21, %263 ], [ %295, %250 ]
  %291 = phi i64 [ %285, %264 ], [ %294, %263 ], [ %294, %250 ]
  %292 = icmp eq i64 %297, %4
  br i1 %292, label %286, label %293
293:
  %294 = phi i64 [ %212, %215 ], [ %291, %289 ]
  %295 = phi i64 [ %7, %215 ], [ %290, %289 ]
  %296 = phi i64 [ 0, %215 ], [ %297, %289 ]
  %297 = add nuw nsw i64 %296, 1
  %298 = shl i64 %296, 3
  %299 = add i64 %298, %19
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = add nsw i64 %298, %2
  %303 = lshr i64 %301, %216
  %304 = shl nsw i64 %303, 6
  %305 = insertelement <8 x i64> poison, i64 %301, i64 0
  %306 = shufflevector <8 x i64> %305, <8 x i64> poison, <8 x i32> zeroinitializer
  %307 = inttoptr i64 %302 to ptr
  br label %220
308:
  br i1 %213, label %382, label %309
309:
  %310 = sub nsw i64 64, %23
  %311 = add i64 %15, -16
  %312 = getelementptr i8, ptr %1, i64 96
  %313 = getelementptr i8, ptr %1, i64 152
  br label %389
314:
  %315 = phi i64 [ 0, %389 ], [ %356, %353 ]
  %316 = phi i64 [ %401, %389 ], [ %355, %353 ]
  %317 = add nsw i64 %316, %17
  %318 = inttoptr i64 %317 to ptr
  %319 = load <8 x i64>, ptr %318, align 64
  %320 = xor <8 x i64> %319, %403
  %321 = icmp ult <8 x i64> %320, splat (i64 4294967296)
  %322 = bitcast <8 x i1> %321 to i8
  %323 = icmp eq i8 %322, 0
  br i1 %323, label %349, label %324
324:
  %325 = zext i8 %322 to i64
  %326 = load <2 x i64>, ptr %404, align 8
  br label %327
327:
  %328 = phi i64 [ %325, %324 ], [ %343, %327 ]
  %329 = tail call i64 @llvm.cttz.i64(i64 %328, i1 false)
  %330 = shl nuw nsw i64 %329, 3
  %331 = add i64 %330, %317
  %332 = inttoptr i64 %331 to ptr
  %333 = load i64, ptr %332, align 8
  %334 = shl i64 %333, 4
  %335 = and i64 %334, 68719476720
  %336 = add i64 %311, %335
  %337 = inttoptr i64 %336 to ptr
  %338 = load <2 x i64>, ptr %337, align 8
  %339 = icmp ne <2 x i64> %338, %326
  %340 = bitcast <2 x i1> %339 to i2
  %341 = icmp eq i2 %340, 0
  %342 = add nsw i64 %328, -1
  %343 = and i64 %342, %328
  %344 = icmp eq i64 %343, 0
  %345 = select i1 %344, i1 true, i1 %341
  br i1 %345, label %346, label %327
346:
  %347 = xor i1 %344, true
  %348 = select i1 %347, i1 true, i1 %341
  br i1 %348, label %385, label %349
349:
  %350 = icmp eq <8 x i64> %319, zeroinitializer
  %351 = bitcast <8 x i1> %350 to i8
  %352 = icmp eq i8 %351, 0
  br i1 %352, label %353, label %357
353:
  %354 = add nsw i64 %316, 64
  %355 = and i64 %354, %210
  %356 = add nuw nsw i64 %315, 1
  br label %314
357:
  %358 = icmp eq i64 %391, %21
  br i1 %358, label %359, label %360
359:
  store i64 1, ptr %313, align 8
  br label %385
360:
  %361 = shl nsw i64 %391, 4
  %362 = add nsw i64 %361, %15
  %363 = inttoptr i64 %362 to ptr
  %364 = load <2 x i64>, ptr %404, align 8
  store <2 x i64> %364, ptr %363, align 8
  %365 = load i64, ptr %312, align 8
  %366 = shl i64 %392, 2
  %367 = add i64 %366, %3
  %368 = inttoptr i64 %367 to ptr
  %369 = load i32, ptr %368, align 4
  %370 = shl i64 %391, 2
  %371 = add i64 %365, %370
  %372 = inttoptr i64 %371 to ptr
  store i32 %369, ptr %372, align 4
  %373 = add nsw i64 %391, 1
  %374 = tail call i8 @llvm.cttz.i8(i8 %351, i1 true)
  %375 = and i64 %397, -4294967296
  %376 = or i64 %375, %373
  %377 = shl nuw nsw i8 %374, 3
  %378 = zext nneg i8 %377 to i64
  %379 = add i64 %317, %378
  %380 = inttoptr i64 %379 to ptr
  store i64 %376, ptr %380, align 8
  %381 = tail call i64 @llvm.smax.i64(i64 %315, i64 %390)
  br label %385
382:
  %383 = phi i64 [ %7, %308 ], [ %386, %385 ]
  %384 = phi i64 [ %212, %308 ], [ %387, %385 ]
  store i64 %383, ptr %6, align 8
  store i64 %384, ptr %211, align 8
  br label %514
385:
  %386 = phi i64 [ %373, %360 ], [ %21, %359 ], [ %391, %346 ]
  %387 = phi i64 [ %381, %360 ], [ %390, %359 ], [ %390, %346 ]
  %388 = icmp eq i64 %393, %4
  br i1 %388, label %382, label %389
389:
  %390 = phi i64 [ %212, %309 ], [ %387, %385 ]
  %391 = phi i64 [ %7, %309 ], [ %386, %385 ]
  %392 = phi i64 [ 0, %309 ], [ %393, %385 ]
  %393 = add nuw nsw i64 %392, 1
  %394 = shl i64 %392, 3
  %395 = add i64 %394, %19
  %396 = inttoptr i64 %395 to ptr
  %397 = load i64, ptr %396, align 8
  %398 = shl nsw i64 %392, 4
  %399 = add nsw i64 %398, %2
  %400 = lshr i64 %397, %310
  %401 = shl nsw i64 %400, 6
  %402 = insertelement <8 x i64> poison, i64 %397, i64 0
  %403 = shufflevector <8 x i64> %402, <8 x i64> poison, <8 x i32> zeroinitializer
  %404 = inttoptr i64 %399 to ptr
  br label %314
405:
  br i1 %213, label %489, label %406
406:
  %407 = sub nsw i64 64, %23
  %408 = add i64 %15, -24
  %409 = getelementptr i8, ptr %1, i64 96
  %410 = getelementptr i8, ptr %1, i64 152
  br label %496
411:
  %412 = phi i64 [ %508, %496 ], [ %459, %457 ]
  %413 = phi i64 [ 0, %496 ], [ %460, %457 ]
  %414 = add nsw i64 %412, %17
  %415 = inttoptr i64 %414 to ptr
  %416 = load <8 x i64>, ptr %415, align 64
  %417 = xor <8 x i64> %416, %510
  %418 = icmp ult <8 x i64> %417, splat (i64 4294967296)
  %419 = bitcast <8 x i1> %418 to i8
  %420 = icmp eq i8 %419, 0
  br i1 %420, label %453, label %421
421:
  %422 = zext i8 %419 to i64
  %423 = load <2 x i64>, ptr %511, align 8
  %424 = load i64, ptr %513, align 8
  br label %425
425:
  %426 = phi i64 [ %422, %421 ], [ %447, %425 ]
  %427 = tail call i64 @llvm.cttz.i64(i64 %426, i1 false)
  %428 = shl nuw nsw i64 %427, 3
  %429 = add i64 %428, %414
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = and i64 %431, 4294967295
  %433 = mul nuw nsw i64 %432, 24
  %434 = add i64 %408, %433
  %435 = inttoptr i64 %434 to ptr
  %436 = load <2 x i64>, ptr %435, align 8
  %437 = icmp ne <2 x i64> %436, %423
  %438 = bitcast <2 x i1> %437 to i2
  %439 = add i64 %434, 16
  %440 = inttoptr i64 %439 to ptr
  %441 = load i64, ptr %440, align 8
  %442 = icmp ne i64 %441, %424
  %443 = zext i1 %442 to i2
  %444 = or i2 %443, %438
  %445 = icmp eq i2 %444, 0
  %446 = add nsw i64 %426, -1
  %447 = and i64 %446, %426
  %448 = icmp eq i64 %447, 0
  %449 = select i1 %448, i1 true, i1 %445
  br i1 %449, label %450, label %425
450:
  %451 = xor i1 %448, true
  %452 = select i1 %451, i1 true, i1 %445
  br i1 %452, label %492, label %453
453:
  %454 = icmp eq <8 x i64> %416, zeroinitializer
  %455 = bitcast <8 x i1> %454 to i8
  %456 = icmp eq i8 %455, 0
  br i1 %456, label %457, label %461
457:
  %458 = add nsw i64 %412, 64
  %459 = and i64 %458, %210
  %460 = add nuw nsw i64 %413, 1
  br label %411
461:
  %462 = icmp eq i64 %497, %21
  br i1 %462, label %463, label %464
463:
  store i64 1, ptr %410, align 8
  br label %492
464:
  %465 = mul nsw i64 %497, 24
  %466 = add nsw i64 %465, %15
  %467 = inttoptr i64 %466 to ptr
  %468 = load <2 x i64>, ptr %511, align 8
  store <2 x i64> %468, ptr %467, align 8
  %469 = load i64, ptr %513, align 8
  %470 = add i64 %466, 16
  %471 = inttoptr i64 %470 to ptr
  store i64 %469, ptr %471, align 8
  %472 = load i64, ptr %409, align 8
  %473 = shl i64 %499, 2
  %474 = add i64 %473, %3
  %475 = inttoptr i64 %474 to ptr
  %476 = load i32, ptr %475, align 4
  %477 = shl i64 %497, 2
  %478 = add i64 %472, %477
  %479 = inttoptr i64 %478 to ptr
  store i32 %476, ptr %479, align 4
  %480 = add nsw i64 %497, 1
  %481 = tail call i8 @llvm.cttz.i8(i8 %455, i1 true)
  %482 = and i64 %504, -4294967296
  %483 = or i64 %482, %480
  %484 = shl nuw nsw i8 %481, 3
  %485 = zext nneg i8 %484 to i64
  %486 = add i64 %414, %485
  %487 = inttoptr i64 %486 to ptr
  store i64 %483, ptr %487, align 8
  %488 = tail call i64 @llvm.smax.i64(i64 %413, i64 %498)
  br label %492
489:
  %490 = phi i64 [ %212, %405 ], [ %494, %492 ]
  %491 = phi i64 [ %7, %405 ], [ %493, %492 ]
  store i64 %491, ptr %6, align 8
  store i64 %490, ptr %211, align 8
  br label %514
492:
  %493 = phi i64 [ %480, %464 ], [ %21, %463 ], [ %497, %450 ]
  %494 = phi i64 [ %488, %464 ], [ %498, %463 ], [ %498, %450 ]
  %495 = icmp eq i64 %500, %4
  br i1 %495, label %489, label %496
496:
  %497 = phi i64 [ %7, %406 ], [ %493, %492 ]
  %498 = phi i64 [ %212, %406 ], [ %494, %492 ]
  %499 = phi i64 [ 0, %406 ], [ %500, %492 ]
  %500 = add nuw nsw i64 %499, 1
  %501 = shl i64 %499, 3
  %502 = add i64 %501, %19
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = mul nuw nsw i64 %499, 24
  %506 = add nsw i64 %505, %2
  %507 = lshr i64 %504, %407
  %508 = shl nsw i64 %507, 6
  %509 = insertelement <8 x i64> poison, i64 %504, i64 0
  %510 = shufflevector <8 x i64> %509, <8 x i64> poison, <8 x i32> zeroinitializer
  %511 = inttoptr i64 %506 to ptr
  %512 = add i64 %506, 16
  %513 = inttoptr i64 %512 to ptr
  br label %411
514:
  %515 = phi i64 [ %491, %489 ], [ %383, %382 ], [ %287, %286 ], [ %187, %186 ]
  %516 = getelementptr i8, ptr %1, i64 48
  %517 = load i64, ptr %516, align 8
  %518 = icmp eq i64 %517, 0
  br i1 %518, label %652, label %519
519:
  %520 = sub i64 %515, %7
  %521 = icmp slt i64 %520, 1
  br i1 %521, label %652, label %522
522:
  %523 = getelementptr i8, ptr %1, i64 80
  %524 = getelementptr i8, ptr %1, i64 96
  %525 = getelementptr i8, ptr %1, i64 24
  %526 = getelementptr i8, ptr %1, i64 72
  %527 = getelementptr i8, ptr %1, i64 88
  %528 = getelementptr i8, ptr %1, i64 376
  %529 = getelementptr i8, ptr %1, i64 384
  %530 = getelementptr i8, ptr %1, i64 312
  %531 = getelementptr i8, ptr %1, i64 320
  br label %532
532:
  %533 = phi i64 [ %520, %522 ], [ %535, %650 ]
  %534 = phi i64 [ %7, %522 ], [ %536, %650 ]
  %535 = add nsw i64 %533, -1
  %536 = add i64 %534, 1
  %537 = load i64, ptr %523, align 8
  %538 = shl nsw i64 %534, 3
  %539 = load i64, ptr %1, align 8
  %540 = mul nsw i64 %538, %539
  %541 = add nsw i64 %540, %537
  %542 = load i64, ptr %524, align 8
  %543 = shl i64 %534, 2
  %544 = add i64 %542, %543
  %545 = inttoptr i64 %544 to ptr
  %546 = load i32, ptr %545, align 4
  %547 = zext i32 %546 to i64
  %548 = load i64, ptr %525, align 8
  %549 = icmp eq i64 %548, 0
  %550 = icmp eq i32 %546, -1
  %551 = select i1 %549, i1 true, i1 %550
  br i1 %551, label %595, label %552
552:
  %553 = load i64, ptr %526, align 8
  %554 = icmp eq i64 %553, 1
  br i1 %554, label %555, label %559
555:
  %556 = shl i64 %539, 3
  %557 = mul i64 %556, %547
  %558 = add nsw i64 %557, %537
  br label %653
559:
  %560 = load i64, ptr %527, align 8
  %561 = icmp eq i64 %553, 0
  br i1 %561, label %562, label %566
562:
  %563 = inttoptr i64 %560 to ptr
  %564 = load i64, ptr %563, align 8
  %565 = icmp eq i64 %564, 0
  br i1 %565, label %595, label %578
566:
  %567 = srem i64 %547, %553
  %568 = sdiv i64 %547, %553
  %569 = icmp eq i64 %567, 0
  %570 = tail call i64 @llvm.smin.i64(i64 %553, i64 0)
  %571 = select i1 %569, i64 0, i64 %570
  %572 = add nsw i64 %571, %567
  %573 = shl i64 %572, 3
  %574 = add i64 %573, %560
  %575 = inttoptr i64 %574 to ptr
  %576 = load i64, ptr %575, align 8
  %577 = icmp eq i64 %576, 0
  br i1 %577, label %595, label %582
578:
  %579 = phi i64 [ %576, %582 ], [ %564, %562 ]
  %580 = phi i64 [ %589, %582 ], [ 0, %562 ]
  %581 = add nsw i64 %580, %579
  br label %653
582:
  %583 = icmp slt i64 %553, 0
  %584 = icmp ne i64 %567, 0
  %585 = and i1 %583, %584
  %586 = sext i1 %585 to i64
  %587 = add nsw i64 %568, %586
  %588 = shl i64 %539, 3
  %589 = mul i64 %588, %587
  br label %578
590:
  %591 = load i64, ptr %516, align 8
  %592 = inttoptr i64 %548 to ptr
  %593 = tail call i64 %592(i64 %541, i64 %654)
  %594 = and i64 %593, %591
  br label %597
595:
  %596 = load i64, ptr %516, align 8
  br label %597
597:
  %598 = phi i64 [ %654, %590 ], [ 0, %595 ]
  %599 = phi i64 [ %594, %590 ], [ %596, %595 ]
  %600 = icmp eq i64 %599, 0
  br i1 %600, label %650, label %601
601:
  %602 = load i64, ptr %528, align 8
  %603 = load i64, ptr %529, align 8
  %604 = inttoptr i64 %602 to ptr
  %605 = tail call i64 %604(i64 %541, i64 %598, i64 %599, i64 %603)
  %606 = icmp eq i64 %605, 0
  br i1 %606, label %650, label %607
607:
  %608 = phi i64 [ %647, %646 ], [ %605, %601 ]
  %609 = phi i64 [ %648, %646 ], [ 0, %601 ]
  %610 = and i64 %608, 1
  %611 = icmp eq i64 %610, 0
  br i1 %611, label %646, label %612
612:
  %613 = load i64, ptr %530, align 8
  %614 = shl i64 %609, 3
  %615 = add i64 %613, %614
  %616 = inttoptr i64 %615 to ptr
  %617 = load i64, ptr %616, align 8
  %618 = icmp slt i64 %617, 1
  br i1 %618, label %644, label %619
619:
  %620 = add nsw i64 %617, -1
  %621 = load i64, ptr %523, align 8
  %622 = load i64, ptr %1, align 8
  %623 = shl nsw i64 %622, 3
  %624 = mul nsw i64 %623, %534
  %625 = add nsw i64 %624, %621
  %626 = mul nsw i64 %623, %620
  %627 = add nsw i64 %626, %621
  %628 = tail call i64 @llvm.smax.i64(i64 %622, i64 0)
  br label %629
629:
  %630 = phi i64 [ 0, %619 ], [ %635, %634 ]
  %631 = icmp eq i64 %630, %628
  br i1 %631, label %645, label %634
632:
  %633 = icmp ult i64 %639, %642
  br i1 %633, label %644, label %645
634:
  %635 = add nuw i64 %630, 1
  %636 = shl i64 %630, 3
  %637 = add i64 %625, %636
  %638 = inttoptr i64 %637 to ptr
  %639 = load i64, ptr %638, align 8
  %640 = add i64 %627, %636
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = icmp eq i64 %639, %642
  br i1 %643, label %629, label %632
644:
  store i64 %536, ptr %616, align 8
  br label %645
645:
  store i64 1, ptr %531, align 8
  br label %646
646:
  %647 = ashr i64 %608, 1
  %648 = add nuw nsw i64 %609, 1
  %649 = icmp eq i64 %647, 0
  br i1 %649, label %650, label %607
650:
  %651 = icmp sgt i64 %533, 1
  br i1 %651, label %532, label %652
652:
  store ptr null, ptr %0, align 8
  ret void
653:
  %654 = phi i64 [ %581, %578 ], [ %558, %555 ]
  %655 = icmp eq i64 %654, 0
  br i1 %655, label %595, label %590
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @explore(ptr %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = alloca ptr, align 8
  store i64 0, ptr %3, align 8
  store ptr null, ptr %4, align 8
  %5 = load i64, ptr %0, align 8
  %6 = shl nsw i64 %5, 3
  %7 = getelementptr i8, ptr %0, i64 216
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 304
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %0, i64 64
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 72
  %14 = load i64, ptr %13, align 8
  %15 = getelementptr i8, ptr %0, i64 368
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %0, i64 384
  %18 = load i64, ptr %17, align 8
  %19 = getelementptr i8, ptr %0, i64 296
  %20 = load i64, ptr %19, align 8
  %21 = getelementptr i8, ptr %0, i64 232
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %14, 1
  br i1 %23, label %24, label %30
24:
  %25 = icmp sgt i64 %5, 4
  br i1 %25, label %30, label %26
26:
  %27 = getelementptr i8, ptr %0, i64 392
  %28 = load i64, ptr %27, align 8
  %29 = icmp slt i64 %28, %5
  br label %30
30:
  %31 = phi i1 [ true, %24 ], [ %29, %26 ], [ false, %2 ]
  %32 = getelementptr i8, ptr %0, i64 272
  %33 = load i64, ptr %32, align 8
  %34 = mul nsw i64 %12, 24
  %35 = add nsw i64 %33, %34
  %36 = inttoptr i64 %35 to ptr
  %37 = load i64, ptr %36, align 8
  %38 = add i64 %35, 8
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = getelementptr i8, ptr %0, i64 160
  %42 = load i64, ptr %41, align 8
  %43 = getelementptr i8, ptr %0, i64 336
  %44 = load i64, ptr %43, align 8
  %45 = getelementptr i8, ptr %0, i64 168
  %46 = getelementptr i8, ptr %0, i64 360
  %47 = getelementptr i8, ptr %0, i64 128
  %48 = add i64 %22, %8
  %49 = getelementptr i8, ptr %0, i64 136
  %50 = icmp sgt i64 %14, 1
  %51 = getelementptr i8, ptr %0, i64 280
  %52 = icmp sgt i64 %22, 0
  %53 = getelementptr i8, ptr %0, i64 80
  %54 = inttoptr i64 %10 to ptr
  %55 = add i64 %10, 8
  %56 = inttoptr i64 %55 to ptr
  %57 = add i64 %10, 16
  %58 = inttoptr i64 %57 to ptr
  %59 = add i64 %10, 24
  %60 = inttoptr i64 %59 to ptr
  %61 = inttoptr i64 %16 to ptr
  %62 = inttoptr i64 %18 to ptr
  %63 = getelementptr i8, ptr %0, i64 312
  %64 = getelementptr i8, ptr %0, i64 320
  %65 = getelementptr i8, ptr %0, i64 56
  %66 = getelementptr i8, ptr %0, i64 32
  %67 = getelementptr i8, ptr %0, i64 256
  %68 = getelementptr i8, ptr %0, i64 264
  %69 = getelementptr i8, ptr %0, i64 104
  %70 = getelementptr i8, ptr %0, i64 240
  %71 = getelementptr i8, ptr %0, i64 112
  %72 = getelementptr i8, ptr %0, i64 392
  %73 = getelementptr i8, ptr %0, i64 224
  %74 = getelementptr i8, ptr %0, i64 248
  %75 = getelementptr i8, ptr %0, i64 328
  %76 = getelementptr i8, ptr %0, i64 152
  %77 = getelementptr i8, ptr %0, i64 176
  %78 = getelementptr i8, ptr %0, i64 184
  %79 = getelementptr i8, ptr %0, i64 200
  %80 = getelementptr i8, ptr %0, i64 344
  %81 = getelementptr i8, ptr %0, i64 352
  %82 = getelementptr i8, ptr %0, i64 192
  br label %83
83:
  %84 = phi i64 [ %44, %30 ], [ %1825, %1824 ]
  %85 = phi i64 [ %42, %30 ], [ %616, %1824 ]
  br label %86
86:
  %87 = load i64, ptr %45, align 8
  %88 = icmp eq i64 %85, %87
  br i1 %88, label %89, label %140
89:
  %90 = load i64, ptr %13, align 8
  %91 = icmp sgt i64 %90, 1
  br i1 %91, label %1867, label %92
92:
  %93 = load i64, ptr %64, align 8
  %94 = icmp eq i64 %93, 0
  br i1 %94, label %95, label %1867
95:
  %96 = load i64, ptr %47, align 8
  %97 = icmp eq i64 %96, %85
  br i1 %97, label %1867, label %98
98:
  %99 = load i64, ptr %77, align 8
  %100 = load i64, ptr %78, align 8
  %101 = icmp eq i64 %99, %100
  br i1 %101, label %1867, label %102
102:
  %103 = load i64, ptr %79, align 8
  %104 = icmp eq i64 %103, 1024
  br i1 %104, label %1867, label %105
105:
  %106 = load i64, ptr %80, align 8
  %107 = load i64, ptr %75, align 8
  %108 = inttoptr i64 %106 to ptr
  store i64 %107, ptr %108, align 8
  %109 = load i64, ptr %9, align 8
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add i64 %106, 8
  %113 = inttoptr i64 %112 to ptr
  store i64 %111, ptr %113, align 8
  %114 = load i64, ptr %81, align 8
  %115 = icmp slt i64 %114, 1
  br i1 %115, label %129, label %116
116:
  %117 = add i64 %106, 16
  br label %118
118:
  %119 = phi i64 [ 0, %116 ], [ %120, %118 ]
  %120 = add nuw nsw i64 %119, 1
  %121 = shl i64 %119, 3
  %122 = load i64, ptr %19, align 8
  %123 = add i64 %122, %121
  %124 = inttoptr i64 %123 to ptr
  %125 = load i64, ptr %124, align 8
  %126 = add i64 %117, %121
  %127 = inttoptr i64 %126 to ptr
  store i64 %125, ptr %127, align 8
  %128 = icmp eq i64 %120, %114
  br i1 %128, label %129, label %118
129:
  %130 = load i64, ptr %82, align 8
  %131 = load i64, ptr %79, align 8
  %132 = load i64, ptr %47, align 8
  %133 = shl i64 %131, 3
  %134 = add i64 %133, %130
  %135 = inttoptr i64 %134 to ptr
  store i64 %132, ptr %135, align 8
  %136 = load i64, ptr %79, align 8
  %137 = add nsw i64 %136, 1
  store i64 %137, ptr %79, align 8
  %138 = load i64, ptr %77, align 8
  %139 = add nsw i64 %138, 1
  store i64 %139, ptr %77, align 8
  store i64 %132, ptr %45, align 8
  br label %86
140:
  %141 = icmp slt i64 %84, 1
  br i1 %141, label %1867, label %142
142:
  %143 = load i64, ptr %46, align 8
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = icmp eq i64 %145, 0
  br i1 %146, label %147, label %1867
147:
  %148 = load i64, ptr %47, align 8
  %149 = add i64 %48, %148
  %150 = load i64, ptr %49, align 8
  %151 = icmp sgt i64 %149, %150
  br i1 %151, label %1867, label %152
152:
  br i1 %50, label %153, label %180
153:
  %154 = load i64, ptr %13, align 8
  %155 = icmp slt i64 %154, 1
  br i1 %155, label %172, label %156
156:
  %157 = load i64, ptr %32, align 8
  %158 = add i64 %157, 16
  %159 = load i64, ptr %11, align 8
  br label %160
160:
  %161 = phi i64 [ 0, %156 ], [ %170, %160 ]
  %162 = phi i64 [ 0, %156 ], [ %163, %160 ]
  %163 = add nuw nsw i64 %162, 1
  %164 = mul i64 %162, 24
  %165 = add i64 %158, %164
  %166 = inttoptr i64 %165 to ptr
  %167 = load i64, ptr %166, align 8
  %168 = icmp eq i64 %162, %159
  %169 = tail call i64 @llvm.smax.i64(i64 %167, i64 %161)
  %170 = select i1 %168, i64 %161, i64 %169
  %171 = icmp eq i64 %163, %154
  br i1 %171, label %172, label %160
172:
  %173 = phi i64 [ 0, %153 ], [ %170, %160 ]
  %174 = load i64, ptr %21, align 8
  %175 = add nsw i64 %174, %173
  %176 = load i64, ptr %7, align 8
  %177 = add nsw i64 %175, %176
  %178 = load i64, ptr %51, align 8
  %179 = icmp sgt i64 %177, %178
  br i1 %179, label %1867, label %180
180:
  %181 = icmp slt i64 %85, %87
  %182 = select i1 %181, i1 %52, i1 false
  br i1 %182, label %183, label %612
183:
  %184 = phi i64 [ %593, %591 ], [ %85, %180 ]
  %185 = phi i64 [ %592, %591 ], [ 0, %180 ]
  %186 = phi i64 [ %206, %591 ], [ 0, %180 ]
  %187 = phi i64 [ %208, %591 ], [ 0, %180 ]
  %188 = load i64, ptr %53, align 8
  %189 = mul nsw i64 %184, %6
  %190 = add nsw i64 %188, %189
  %191 = mul nsw i64 %185, %6
  %192 = add nsw i64 %191, %37
  %193 = load i64, ptr %54, align 8
  store i64 0, ptr %56, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %60, align 8
  %194 = tail call i64 %61(i64 %190, i64 %192, i64 %8, i64 %20, i64 %10, i64 %18)
  %195 = icmp sgt i64 %194, %8
  br i1 %195, label %196, label %200
196:
  store i64 %194, ptr %73, align 8
  %197 = load i64, ptr %46, align 8
  %198 = inttoptr i64 %197 to ptr
  %199 = load i64, ptr %198, align 8
  br label %604
200:
  %201 = load i64, ptr %54, align 8
  %202 = load i64, ptr %62, align 8
  %203 = add nsw i64 %202, %194
  %204 = sub i64 %186, %193
  %205 = add i64 %204, %201
  %206 = add i64 %205, %203
  %207 = add nsw i64 %187, 1
  %208 = add i64 %207, %203
  %209 = icmp eq i64 %203, 0
  br i1 %209, label %215, label %210
210:
  %211 = load i64, ptr %56, align 8
  %212 = load i64, ptr %58, align 8
  %213 = or i64 %212, %211
  %214 = icmp eq i64 %213, 0
  br i1 %214, label %352, label %215
215:
  %216 = load i64, ptr %9, align 8
  %217 = add i64 %216, 8
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = add i64 %216, 16
  %221 = inttoptr i64 %220 to ptr
  %222 = load i64, ptr %221, align 8
  %223 = icmp eq i64 %222, 0
  br i1 %223, label %350, label %224
224:
  %225 = add nsw i64 %184, 1
  br label %226
226:
  %227 = phi i64 [ %267, %265 ], [ 64, %224 ]
  %228 = phi i64 [ %266, %265 ], [ %222, %224 ]
  %229 = and i64 %228, 1
  %230 = icmp eq i64 %229, 0
  br i1 %230, label %265, label %231
231:
  %232 = load i64, ptr %63, align 8
  %233 = shl i64 %227, 3
  %234 = add i64 %232, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp slt i64 %236, 1
  br i1 %237, label %263, label %238
238:
  %239 = add nsw i64 %236, -1
  %240 = load i64, ptr %53, align 8
  %241 = load i64, ptr %0, align 8
  %242 = shl nsw i64 %241, 3
  %243 = mul nsw i64 %242, %184
  %244 = add nsw i64 %243, %240
  %245 = mul nsw i64 %242, %239
  %246 = add nsw i64 %245, %240
  %247 = tail call i64 @llvm.smax.i64(i64 %241, i64 0)
  br label %248
248:
  %249 = phi i64 [ 0, %238 ], [ %254, %253 ]
  %250 = icmp eq i64 %249, %247
  br i1 %250, label %264, label %253
251:
  %252 = icmp ult i64 %258, %261
  br i1 %252, label %263, label %264
253:
  %254 = add nuw i64 %249, 1
  %255 = shl i64 %249, 3
  %256 = add i64 %244, %255
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = add i64 %246, %255
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = icmp eq i64 %258, %261
  br i1 %262, label %248, label %251
263:
  store i64 %225, ptr %235, align 8
  br label %264
264:
  store i64 1, ptr %64, align 8
  br label %265
265:
  %266 = ashr i64 %228, 1
  %267 = add nuw nsw i64 %227, 1
  %268 = icmp eq i64 %266, 0
  br i1 %268, label %350, label %226
269:
  %270 = icmp slt i64 %219, 1048577
  %271 = shl i64 %219, 3
  %272 = add i64 %271, 1024
  %273 = select i1 %270, i64 %272, i64 8389632
  %274 = load i64, ptr %63, align 8
  %275 = add i64 %274, %273
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp slt i64 %277, 1
  br i1 %278, label %346, label %279
279:
  %280 = add nsw i64 %277, -1
  %281 = load i64, ptr %53, align 8
  %282 = load i64, ptr %0, align 8
  %283 = shl nsw i64 %282, 3
  %284 = mul nsw i64 %283, %184
  %285 = add nsw i64 %284, %281
  %286 = mul nsw i64 %283, %280
  %287 = add nsw i64 %286, %281
  %288 = tail call i64 @llvm.smax.i64(i64 %282, i64 0)
  br label %289
289:
  %290 = phi i64 [ 0, %279 ], [ %295, %294 ]
  %291 = icmp eq i64 %290, %288
  br i1 %291, label %349, label %294
292:
  %293 = icmp ult i64 %299, %302
  br i1 %293, label %346, label %349
294:
  %295 = add nuw i64 %290, 1
  %296 = shl i64 %290, 3
  %297 = add i64 %285, %296
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 8
  %300 = add i64 %287, %296
  %301 = inttoptr i64 %300 to ptr
  %302 = load i64, ptr %301, align 8
  %303 = icmp eq i64 %299, %302
  br i1 %303, label %289, label %292
304:
  %305 = icmp eq i64 %201, %193
  %306 = select i1 %209, i1 %305, i1 false
  br i1 %306, label %307, label %352
307:
  %308 = add i64 %216, 24
  %309 = inttoptr i64 %308 to ptr
  %310 = load i64, ptr %309, align 8
  %311 = icmp eq i64 %310, 0
  br i1 %311, label %312, label %352
312:
  %313 = load i64, ptr %65, align 8
  %314 = icmp eq i64 %313, 0
  br i1 %314, label %352, label %315
315:
  %316 = load i64, ptr %63, align 8
  %317 = add i64 %316, 1024
  %318 = inttoptr i64 %317 to ptr
  %319 = load i64, ptr %318, align 8
  %320 = icmp slt i64 %319, 1
  br i1 %320, label %346, label %321
321:
  %322 = add nsw i64 %319, -1
  %323 = load i64, ptr %53, align 8
  %324 = load i64, ptr %0, align 8
  %325 = shl nsw i64 %324, 3
  %326 = mul nsw i64 %325, %184
  %327 = add nsw i64 %326, %323
  %328 = mul nsw i64 %325, %322
  %329 = add nsw i64 %328, %323
  %330 = tail call i64 @llvm.smax.i64(i64 %324, i64 0)
  br label %331
331:
  %332 = phi i64 [ 0, %321 ], [ %337, %336 ]
  %333 = icmp eq i64 %332, %330
  br i1 %333, label %349, label %336
334:
  %335 = icmp ult i64 %341, %344
  br i1 %335, label %346, label %349
336:
  %337 = add nuw i64 %332, 1
  %338 = shl i64 %332, 3
  %339 = add i64 %327, %338
  %340 = inttoptr i64 %339 to ptr
  %341 = load i64, ptr %340, align 8
  %342 = add i64 %329, %338
  %343 = inttoptr i64 %342 to ptr
  %344 = load i64, ptr %343, align 8
  %345 = icmp eq i64 %341, %344
  br i1 %345, label %331, label %334
346:
  %347 = phi ptr [ %276, %269 ], [ %276, %292 ], [ %318, %334 ], [ %318, %315 ]
  %348 = add nsw i64 %184, 1
  store i64 %348, ptr %347, align 8
  br label %349
349:
  store i64 1, ptr %64, align 8
  br label %352
350:
  %351 = icmp eq i64 %219, 0
  br i1 %351, label %304, label %269
352:
  %353 = load i64, ptr %66, align 8
  %354 = icmp eq i64 %353, 0
  br i1 %354, label %421, label %355
355:
  %356 = load i64, ptr %67, align 8
  %357 = load i64, ptr %68, align 8
  %358 = load i64, ptr %0, align 8
  %359 = add nsw i64 %358, -1
  %360 = icmp slt i64 %358, 2
  br i1 %360, label %361, label %390
361:
  %362 = phi i64 [ -7046029254386353131, %390 ], [ -7046029254386353131, %355 ], [ %419, %399 ]
  %363 = and i64 %358, 1
  %364 = icmp eq i64 %363, 0
  br i1 %364, label %371, label %365
365:
  %366 = shl i64 %359, 3
  %367 = add i64 %366, %190
  %368 = inttoptr i64 %367 to ptr
  %369 = load i64, ptr %368, align 8
  %370 = xor i64 %369, %362
  br label %371
371:
  %372 = phi i64 [ %370, %365 ], [ %362, %361 ]
  %373 = lshr i64 %372, 32
  %374 = xor i64 %373, %372
  %375 = mul i64 %374, -2960836687051489901
  %376 = lshr i64 %375, 32
  %377 = xor i64 %376, %375
  %378 = mul i64 %377, -2960836687051489901
  %379 = lshr i64 %378, 32
  %380 = xor i64 %379, %378
  %381 = or i64 %380, 4294967296
  %382 = and i64 %381, %357
  %383 = shl i64 %358, 3
  %384 = mul i64 %383, %382
  %385 = add nsw i64 %384, %356
  %386 = icmp sgt i64 %358, 3
  br i1 %386, label %1832, label %387
387:
  %388 = and i64 %358, 2
  %389 = icmp eq i64 %388, 0
  br i1 %389, label %1855, label %1846
390:
  %391 = and i64 %359, -9223372036854775807
  %392 = icmp eq i64 %391, 1
  %393 = lshr i64 %359, 1
  %394 = zext i1 %392 to i64
  %395 = add nuw nsw i64 %393, %394
  %396 = icmp eq i64 %395, 0
  br i1 %396, label %361, label %397
397:
  %398 = add i64 %190, 8
  br label %399
399:
  %400 = phi i64 [ -7046029254386353131, %397 ], [ %419, %399 ]
  %401 = phi i64 [ 0, %397 ], [ %404, %399 ]
  %402 = phi i64 [ %395, %397 ], [ %403, %399 ]
  %403 = add nsw i64 %402, -1
  %404 = add nuw i64 %401, 2
  %405 = shl i64 %401, 3
  %406 = add i64 %405, %190
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = xor i64 %408, -2960836687051489901
  %410 = add i64 %398, %405
  %411 = inttoptr i64 %410 to ptr
  %412 = load i64, ptr %411, align 8
  %413 = xor i64 %412, %400
  %414 = zext i64 %409 to i128
  %415 = zext i64 %413 to i128
  %416 = mul nuw i128 %415, %414
  %417 = lshr i128 %416, 64
  %418 = xor i128 %417, %416
  %419 = trunc i128 %418 to i64
  %420 = icmp samesign ugt i64 %402, 1
  br i1 %420, label %399, label %361
421:
  %422 = phi i64 [ %1865, %1864 ], [ %194, %352 ]
  %423 = mul nsw i64 %184, %14
  %424 = add nsw i64 %423, %12
  %425 = shl i64 %424, 32
  %426 = or i64 %425, %424
  %427 = trunc i64 %424 to i32
  %428 = shl i64 %185, 2
  %429 = add i64 %428, %40
  %430 = inttoptr i64 %429 to ptr
  store i32 %427, ptr %430, align 4
  %431 = add nsw i64 %185, 1
  %432 = lshr i64 %431, 1
  br label %436
433:
  %434 = add i64 %422, -20
  %435 = icmp slt i64 %434, 1
  br i1 %435, label %1866, label %444
436:
  %437 = phi i64 [ 0, %421 ], [ %438, %436 ]
  %438 = add nuw nsw i64 %437, 1
  %439 = add nuw i64 %437, %432
  %440 = shl i64 %439, 3
  %441 = add i64 %440, %40
  %442 = inttoptr i64 %441 to ptr
  store i64 %426, ptr %442, align 8
  %443 = icmp eq i64 %438, 10
  br i1 %443, label %433, label %436
444:
  %445 = phi i64 [ %446, %444 ], [ 20, %433 ]
  %446 = add nuw i64 %445, 1
  %447 = add nsw i64 %445, %185
  %448 = shl i64 %447, 2
  %449 = add i64 %448, %40
  %450 = inttoptr i64 %449 to ptr
  store i32 %427, ptr %450, align 4
  %451 = icmp eq i64 %446, %422
  br i1 %451, label %1866, label %444
452:
  %453 = load i64, ptr %69, align 8
  %454 = load i64, ptr %70, align 8
  %455 = load i64, ptr %0, align 8
  %456 = icmp slt i64 %422, 1
  br i1 %456, label %523, label %457
457:
  %458 = load i64, ptr %71, align 8
  %459 = sub nsw i64 64, %458
  br label %580
460:
  %461 = phi i64 [ -7046029254386353131, %488 ], [ -7046029254386353131, %580 ], [ %517, %497 ]
  %462 = and i64 %588, 1
  %463 = icmp eq i64 %462, 0
  br i1 %463, label %470, label %464
464:
  %465 = shl i64 %589, 3
  %466 = add i64 %465, %587
  %467 = inttoptr i64 %466 to ptr
  %468 = load i64, ptr %467, align 8
  %469 = xor i64 %468, %461
  br label %470
470:
  %471 = phi i64 [ %469, %464 ], [ %461, %460 ]
  %472 = lshr i64 %471, 32
  %473 = xor i64 %472, %471
  %474 = mul i64 %473, -2960836687051489901
  %475 = lshr i64 %474, 32
  %476 = xor i64 %475, %474
  %477 = mul i64 %476, -2960836687051489901
  %478 = lshr i64 %477, 32
  %479 = xor i64 %478, %477
  %480 = or i64 %479, 4294967296
  %481 = add i64 %585, %454
  %482 = inttoptr i64 %481 to ptr
  store i64 %480, ptr %482, align 8
  %483 = lshr i64 %480, %459
  %484 = shl nsw i64 %483, 6
  %485 = add nsw i64 %484, %453
  %486 = inttoptr i64 %485 to ptr
  tail call void @llvm.prefetch.p0(ptr %486, i32 0, i32 3, i32 1)
  %487 = icmp samesign ugt i64 %581, 1
  br i1 %487, label %580, label %519
488:
  %489 = and i64 %589, -9223372036854775807
  %490 = icmp eq i64 %489, 1
  %491 = lshr i64 %589, 1
  %492 = zext i1 %490 to i64
  %493 = add nuw nsw i64 %491, %492
  %494 = icmp eq i64 %493, 0
  br i1 %494, label %460, label %495
495:
  %496 = add i64 %587, 8
  br label %497
497:
  %498 = phi i64 [ -7046029254386353131, %495 ], [ %517, %497 ]
  %499 = phi i64 [ 0, %495 ], [ %502, %497 ]
  %500 = phi i64 [ %493, %495 ], [ %501, %497 ]
  %501 = add nsw i64 %500, -1
  %502 = add nuw i64 %499, 2
  %503 = shl i64 %499, 3
  %504 = add i64 %503, %587
  %505 = inttoptr i64 %504 to ptr
  %506 = load i64, ptr %505, align 8
  %507 = xor i64 %506, -2960836687051489901
  %508 = add i64 %496, %503
  %509 = inttoptr i64 %508 to ptr
  %510 = load i64, ptr %509, align 8
  %511 = xor i64 %510, %498
  %512 = zext i64 %507 to i128
  %513 = zext i64 %511 to i128
  %514 = mul nuw i128 %513, %512
  %515 = lshr i128 %514, 64
  %516 = xor i128 %515, %514
  %517 = trunc i128 %516 to i64
  %518 = icmp samesign ugt i64 %500, 1
  br i1 %518, label %497, label %460
519:
  %520 = load i64, ptr %69, align 8
  %521 = load i64, ptr %70, align 8
  %522 = load i64, ptr %0, align 8
  br label %523
523:
  %524 = phi i64 [ %522, %519 ], [ %455, %452 ]
  %525 = phi i64 [ %521, %519 ], [ %454, %452 ]
  %526 = phi i64 [ %520, %519 ], [ %453, %452 ]
  %527 = tail call i64 @llvm.smax.i64(i64 %185, i64 32)
  %528 = load i64, ptr %53, align 8
  %529 = shl nsw i64 %524, 3
  %530 = sub i64 %185, %527
  %531 = add i64 %422, %530
  %532 = icmp slt i64 %531, 1
  br i1 %532, label %591, label %533
533:
  %534 = add nsw i64 %527, -32
  %535 = load i64, ptr %71, align 8
  %536 = sub nsw i64 64, %535
  %537 = icmp sgt i64 %524, 2
  %538 = lshr exact i64 %529, 1
  %539 = add i64 %529, -8
  br label %542
540:
  %541 = icmp samesign ugt i64 %543, 1
  br i1 %541, label %542, label %591
542:
  %543 = phi i64 [ %531, %533 ], [ %545, %540 ]
  %544 = phi i64 [ %534, %533 ], [ %546, %540 ]
  %545 = add nsw i64 %543, -1
  %546 = add nuw i64 %544, 1
  %547 = shl i64 %544, 3
  %548 = add i64 %547, %525
  %549 = inttoptr i64 %548 to ptr
  %550 = load i64, ptr %549, align 8
  %551 = lshr i64 %550, %536
  %552 = shl nsw i64 %551, 6
  %553 = add nsw i64 %552, %526
  %554 = inttoptr i64 %553 to ptr
  %555 = load <8 x i64>, ptr %554, align 64
  %556 = insertelement <8 x i64> poison, i64 %550, i64 0
  %557 = shufflevector <8 x i64> %556, <8 x i64> poison, <8 x i32> zeroinitializer
  %558 = xor <8 x i64> %557, %555
  %559 = icmp ult <8 x i64> %558, splat (i64 4294967296)
  %560 = bitcast <8 x i1> %559 to i8
  %561 = zext i8 %560 to i64
  %562 = tail call i64 @llvm.cttz.i64(i64 %561, i1 false)
  %563 = shl nuw nsw i64 %562, 3
  %564 = and i64 %563, 56
  %565 = add i64 %564, %553
  %566 = inttoptr i64 %565 to ptr
  %567 = load i64, ptr %566, align 8
  %568 = and i64 %567, 4294967295
  %569 = add nsw i64 %568, -1
  %570 = mul nsw i64 %569, %529
  %571 = icmp eq i8 %560, 0
  %572 = select i1 %571, i64 0, i64 %570
  %573 = add nsw i64 %572, %528
  %574 = inttoptr i64 %573 to ptr
  tail call void @llvm.prefetch.p0(ptr %574, i32 0, i32 3, i32 1)
  br i1 %537, label %575, label %540
575:
  %576 = add nsw i64 %573, %538
  %577 = inttoptr i64 %576 to ptr
  tail call void @llvm.prefetch.p0(ptr %577, i32 0, i32 3, i32 1)
  %578 = add i64 %539, %573
  %579 = inttoptr i64 %578 to ptr
  tail call void @llvm.prefetch.p0(ptr %579, i32 0, i32 3, i32 1)
  br label %540
580:
  %581 = phi i64 [ %422, %457 ], [ %583, %470 ]
  %582 = phi i64 [ %185, %457 ], [ %584, %470 ]
  %583 = add nsw i64 %581, -1
  %584 = add i64 %582, 1
  %585 = shl i64 %582, 3
  %586 = mul nsw i64 %585, %455
  %587 = add nsw i64 %586, %37
  %588 = load i64, ptr %72, align 8
  %589 = add nsw i64 %588, -1
  %590 = icmp slt i64 %588, 2
  br i1 %590, label %460, label %488
591:
  %592 = add nsw i64 %422, %185
  %593 = add nsw i64 %184, 1
  %594 = load i64, ptr %46, align 8
  %595 = inttoptr i64 %594 to ptr
  %596 = load i64, ptr %595, align 8
  %597 = icmp eq i64 %596, 0
  %598 = icmp slt i64 %593, %87
  %599 = select i1 %597, i1 %598, i1 false
  %600 = icmp slt i64 %592, %22
  %601 = select i1 %599, i1 %600, i1 false
  %602 = icmp slt i64 %208, 4096
  %603 = select i1 %601, i1 %602, i1 false
  br i1 %603, label %183, label %604
604:
  %605 = phi i64 [ %199, %196 ], [ %596, %591 ]
  %606 = phi i64 [ 4, %196 ], [ 0, %591 ]
  %607 = phi i64 [ %184, %196 ], [ %593, %591 ]
  %608 = phi i64 [ %185, %196 ], [ %592, %591 ]
  %609 = phi i64 [ %186, %196 ], [ %206, %591 ]
  %610 = phi i64 [ %187, %196 ], [ %208, %591 ]
  %611 = icmp eq i64 %605, 0
  br i1 %611, label %612, label %1867
612:
  %613 = phi i64 [ %610, %604 ], [ 0, %180 ]
  %614 = phi i64 [ %609, %604 ], [ 0, %180 ]
  %615 = phi i64 [ %608, %604 ], [ 0, %180 ]
  %616 = phi i64 [ %607, %604 ], [ %85, %180 ]
  %617 = phi i64 [ %606, %604 ], [ 0, %180 ]
  br i1 %31, label %1659, label %618
618:
  %619 = load i64, ptr %0, align 8
  %620 = load i64, ptr %70, align 8
  %621 = load i64, ptr %69, align 8
  %622 = load i64, ptr %71, align 8
  %623 = load i64, ptr %74, align 8
  %624 = load i64, ptr %68, align 8
  switch i64 %619, label %1295 [
    i64 1, label %625
    i64 2, label %760
    i64 3, label %922
    i64 4, label %1110
  ]
625:
  %626 = load i64, ptr %53, align 8
  %627 = load i64, ptr %13, align 8
  %628 = icmp eq i64 %627, 1
  %629 = sub i64 %616, %85
  %630 = icmp slt i64 %629, 1
  br i1 %630, label %631, label %671
631:
  %632 = icmp slt i64 %615, 1
  br i1 %632, label %1659, label %695
633:
  %634 = icmp eq i64 %758, 0
  br i1 %634, label %668, label %635
635:
  %636 = phi i64 [ %666, %635 ], [ %705, %633 ]
  %637 = phi i64 [ %641, %635 ], [ %758, %633 ]
  %638 = tail call i64 @llvm.cttz.i64(i64 %637, i1 true)
  %639 = add nsw i64 %638, %707
  %640 = add nsw i64 %637, -1
  %641 = and i64 %640, %637
  %642 = shl i64 %639, 3
  %643 = add i64 %642, %620
  %644 = inttoptr i64 %643 to ptr
  %645 = load i64, ptr %644, align 8
  %646 = lshr i64 %645, %703
  %647 = shl nsw i64 %646, 6
  %648 = select i1 %628, i64 %647, i64 0
  %649 = add nsw i64 %648, %621
  %650 = inttoptr i64 %649 to ptr
  tail call void @llvm.prefetch.p0(ptr %650, i32 0, i32 3, i32 1)
  %651 = add nsw i64 %642, %37
  %652 = shl i64 %636, 3
  %653 = add nsw i64 %652, %37
  %654 = inttoptr i64 %651 to ptr
  %655 = load i64, ptr %654, align 8
  %656 = inttoptr i64 %653 to ptr
  store i64 %655, ptr %656, align 8
  %657 = add i64 %652, %620
  %658 = inttoptr i64 %657 to ptr
  store i64 %645, ptr %658, align 8
  %659 = shl i64 %639, 2
  %660 = add i64 %659, %40
  %661 = inttoptr i64 %660 to ptr
  %662 = load i32, ptr %661, align 4
  %663 = shl i64 %636, 2
  %664 = add i64 %663, %40
  %665 = inttoptr i64 %664 to ptr
  store i32 %662, ptr %665, align 4
  %666 = add nsw i64 %636, 1
  %667 = icmp eq i64 %641, 0
  br i1 %667, label %668, label %635
668:
  %669 = phi i64 [ %705, %633 ], [ %705, %704 ], [ %666, %635 ]
  %670 = icmp samesign ugt i64 %706, 1
  br i1 %670, label %704, label %1659
671:
  %672 = phi i64 [ %674, %671 ], [ %629, %625 ]
  %673 = phi i64 [ %675, %671 ], [ %85, %625 ]
  %674 = add nsw i64 %672, -1
  %675 = add i64 %673, 1
  %676 = shl nsw i64 %673, 3
  %677 = add nsw i64 %676, %626
  %678 = inttoptr i64 %677 to ptr
  %679 = load i64, ptr %678, align 8
  %680 = xor i64 %679, -7046029254386353131
  %681 = lshr i64 %680, 32
  %682 = xor i64 %681, %680
  %683 = mul i64 %682, -2960836687051489901
  %684 = lshr i64 %683, 32
  %685 = xor i64 %684, %683
  %686 = mul i64 %685, -2960836687051489901
  %687 = lshr i64 %686, 32
  %688 = xor i64 %687, %686
  %689 = or i64 %688, 4294967296
  %690 = and i64 %689, %624
  %691 = shl nsw i64 %690, 3
  %692 = add nsw i64 %691, %623
  %693 = inttoptr i64 %692 to ptr
  store i64 %679, ptr %693, align 8
  %694 = icmp samesign ugt i64 %672, 1
  br i1 %694, label %671, label %631
695:
  %696 = urem i64 %615, 60
  %697 = icmp ne i64 %696, 0
  %698 = udiv i64 %615, 60
  %699 = zext i1 %697 to i64
  %700 = add nuw nsw i64 %698, %699
  %701 = icmp eq i64 %700, 0
  br i1 %701, label %1659, label %702
702:
  %703 = sub nsw i64 64, %622
  br label %704
704:
  %705 = phi i64 [ 0, %702 ], [ %669, %668 ]
  %706 = phi i64 [ %700, %702 ], [ %708, %668 ]
  %707 = phi i64 [ 0, %702 ], [ %709, %668 ]
  %708 = add nsw i64 %706, -1
  %709 = add i64 %707, 60
  %710 = tail call i64 @llvm.smin.i64(i64 %709, i64 %615)
  %711 = sub i64 %710, %707
  %712 = tail call i64 @llvm.smax.i64(i64 %711, i64 0)
  %713 = icmp slt i64 %711, 1
  br i1 %713, label %668, label %714
714:
  %715 = phi i64 [ %717, %714 ], [ %712, %704 ]
  %716 = phi i64 [ %718, %714 ], [ %707, %704 ]
  %717 = add nsw i64 %715, -1
  %718 = add i64 %716, 1
  %719 = shl i64 %716, 3
  %720 = add nsw i64 %719, %37
  %721 = inttoptr i64 %720 to ptr
  %722 = load i64, ptr %721, align 8
  %723 = xor i64 %722, -7046029254386353131
  %724 = lshr i64 %723, 32
  %725 = xor i64 %724, %723
  %726 = mul i64 %725, -2960836687051489901
  %727 = lshr i64 %726, 32
  %728 = xor i64 %727, %726
  %729 = mul i64 %728, -2960836687051489901
  %730 = lshr i64 %729, 32
  %731 = xor i64 %730, %729
  %732 = or i64 %731, 4294967296
  %733 = add i64 %719, %620
  %734 = inttoptr i64 %733 to ptr
  store i64 %732, ptr %734, align 8
  %735 = icmp samesign ugt i64 %715, 1
  br i1 %735, label %714, label %736
736:
  %737 = phi i64 [ %758, %736 ], [ 0, %714 ]
  %738 = phi i64 [ %740, %736 ], [ %712, %714 ]
  %739 = phi i64 [ %741, %736 ], [ %707, %714 ]
  %740 = add nsw i64 %738, -1
  %741 = add i64 %739, 1
  %742 = shl i64 %739, 3
  %743 = add nsw i64 %742, %37
  %744 = add i64 %742, %620
  %745 = inttoptr i64 %744 to ptr
  %746 = load i64, ptr %745, align 8
  %747 = and i64 %746, %624
  %748 = shl nsw i64 %747, 3
  %749 = add nsw i64 %748, %623
  %750 = inttoptr i64 %743 to ptr
  %751 = load i64, ptr %750, align 8
  %752 = inttoptr i64 %749 to ptr
  %753 = load i64, ptr %752, align 8
  %754 = icmp ne i64 %751, %753
  %755 = zext i1 %754 to i64
  store i64 %751, ptr %752, align 8
  %756 = sub nsw i64 %739, %707
  %757 = shl nuw i64 %755, %756
  %758 = or i64 %757, %737
  %759 = icmp samesign ugt i64 %738, 1
  br i1 %759, label %736, label %633
760:
  %761 = load i64, ptr %53, align 8
  %762 = load i64, ptr %13, align 8
  %763 = icmp eq i64 %762, 1
  %764 = sub i64 %616, %85
  %765 = icmp slt i64 %764, 1
  br i1 %765, label %766, label %808
766:
  %767 = icmp slt i64 %615, 1
  br i1 %767, label %1659, label %843
768:
  %769 = icmp eq i64 %920, 0
  br i1 %769, label %805, label %770
770:
  %771 = phi i64 [ %803, %770 ], [ %853, %768 ]
  %772 = phi i64 [ %776, %770 ], [ %920, %768 ]
  %773 = tail call i64 @llvm.cttz.i64(i64 %772, i1 true)
  %774 = add nsw i64 %773, %855
  %775 = add nsw i64 %772, -1
  %776 = and i64 %775, %772
  %777 = shl i64 %774, 3
  %778 = add i64 %777, %620
  %779 = inttoptr i64 %778 to ptr
  %780 = load i64, ptr %779, align 8
  %781 = lshr i64 %780, %851
  %782 = shl nsw i64 %781, 6
  %783 = select i1 %763, i64 %782, i64 0
  %784 = add nsw i64 %783, %621
  %785 = inttoptr i64 %784 to ptr
  tail call void @llvm.prefetch.p0(ptr %785, i32 0, i32 3, i32 1)
  %786 = shl nsw i64 %774, 4
  %787 = add nsw i64 %786, %37
  %788 = shl nsw i64 %771, 4
  %789 = add nsw i64 %788, %37
  %790 = inttoptr i64 %789 to ptr
  %791 = inttoptr i64 %787 to ptr
  %792 = load <2 x i64>, ptr %791, align 8
  store <2 x i64> %792, ptr %790, align 8
  %793 = shl i64 %771, 3
  %794 = add i64 %793, %620
  %795 = inttoptr i64 %794 to ptr
  store i64 %780, ptr %795, align 8
  %796 = shl i64 %774, 2
  %797 = add i64 %796, %40
  %798 = inttoptr i64 %797 to ptr
  %799 = load i32, ptr %798, align 4
  %800 = shl i64 %771, 2
  %801 = add i64 %800, %40
  %802 = inttoptr i64 %801 to ptr
  store i32 %799, ptr %802, align 4
  %803 = add nsw i64 %771, 1
  %804 = icmp eq i64 %776, 0
  br i1 %804, label %805, label %770
805:
  %806 = phi i64 [ %853, %768 ], [ %853, %852 ], [ %803, %770 ]
  %807 = icmp samesign ugt i64 %854, 1
  br i1 %807, label %852, label %1659
808:
  %809 = phi i64 [ %826, %808 ], [ %764, %760 ]
  %810 = phi i64 [ %827, %808 ], [ %85, %760 ]
  %811 = shl nsw i64 %810, 4
  %812 = add nsw i64 %811, %761
  %813 = add i64 %812, 8
  %814 = inttoptr i64 %812 to ptr
  %815 = load i64, ptr %814, align 8
  %816 = xor i64 %815, -2960836687051489901
  %817 = inttoptr i64 %813 to ptr
  %818 = load i64, ptr %817, align 8
  %819 = xor i64 %818, -7046029254386353131
  %820 = zext i64 %816 to i128
  %821 = zext i64 %819 to i128
  %822 = mul nuw i128 %821, %820
  %823 = lshr i128 %822, 64
  %824 = xor i128 %823, %822
  %825 = trunc i128 %824 to i64
  %826 = add nsw i64 %809, -1
  %827 = add i64 %810, 1
  %828 = lshr i64 %825, 32
  %829 = xor i64 %828, %825
  %830 = mul i64 %829, -2960836687051489901
  %831 = lshr i64 %830, 32
  %832 = xor i64 %831, %830
  %833 = mul i64 %832, -2960836687051489901
  %834 = lshr i64 %833, 32
  %835 = xor i64 %834, %833
  %836 = or i64 %835, 4294967296
  %837 = and i64 %836, %624
  %838 = shl nsw i64 %837, 4
  %839 = add nsw i64 %838, %623
  %840 = inttoptr i64 %839 to ptr
  %841 = load <2 x i64>, ptr %814, align 8
  store <2 x i64> %841, ptr %840, align 8
  %842 = icmp samesign ugt i64 %809, 1
  br i1 %842, label %808, label %766
843:
  %844 = urem i64 %615, 60
  %845 = icmp ne i64 %844, 0
  %846 = udiv i64 %615, 60
  %847 = zext i1 %845 to i64
  %848 = add nuw nsw i64 %846, %847
  %849 = icmp eq i64 %848, 0
  br i1 %849, label %1659, label %850
850:
  %851 = sub nsw i64 64, %622
  br label %852
852:
  %853 = phi i64 [ 0, %850 ], [ %806, %805 ]
  %854 = phi i64 [ %848, %850 ], [ %856, %805 ]
  %855 = phi i64 [ 0, %850 ], [ %857, %805 ]
  %856 = add nsw i64 %854, -1
  %857 = add i64 %855, 60
  %858 = tail call i64 @llvm.smin.i64(i64 %857, i64 %615)
  %859 = sub i64 %858, %855
  %860 = tail call i64 @llvm.smax.i64(i64 %859, i64 0)
  %861 = icmp slt i64 %859, 1
  br i1 %861, label %805, label %862
862:
  %863 = phi i64 [ %880, %862 ], [ %860, %852 ]
  %864 = phi i64 [ %881, %862 ], [ %855, %852 ]
  %865 = shl nsw i64 %864, 4
  %866 = add nsw i64 %865, %37
  %867 = add i64 %866, 8
  %868 = inttoptr i64 %866 to ptr
  %869 = load i64, ptr %868, align 8
  %870 = xor i64 %869, -2960836687051489901
  %871 = inttoptr i64 %867 to ptr
  %872 = load i64, ptr %871, align 8
  %873 = xor i64 %872, -7046029254386353131
  %874 = zext i64 %870 to i128
  %875 = zext i64 %873 to i128
  %876 = mul nuw i128 %875, %874
  %877 = lshr i128 %876, 64
  %878 = xor i128 %877, %876
  %879 = trunc i128 %878 to i64
  %880 = add nsw i64 %863, -1
  %881 = add i64 %864, 1
  %882 = lshr i64 %879, 32
  %883 = xor i64 %882, %879
  %884 = mul i64 %883, -2960836687051489901
  %885 = lshr i64 %884, 32
  %886 = xor i64 %885, %884
  %887 = mul i64 %886, -2960836687051489901
  %888 = lshr i64 %887, 32
  %889 = xor i64 %888, %887
  %890 = or i64 %889, 4294967296
  %891 = shl i64 %864, 3
  %892 = add i64 %891, %620
  %893 = inttoptr i64 %892 to ptr
  store i64 %890, ptr %893, align 8
  %894 = icmp samesign ugt i64 %863, 1
  br i1 %894, label %862, label %895
895:
  %896 = phi i64 [ %920, %895 ], [ 0, %862 ]
  %897 = phi i64 [ %899, %895 ], [ %860, %862 ]
  %898 = phi i64 [ %900, %895 ], [ %855, %862 ]
  %899 = add nsw i64 %897, -1
  %900 = add i64 %898, 1
  %901 = shl nsw i64 %898, 4
  %902 = add nsw i64 %901, %37
  %903 = shl i64 %898, 3
  %904 = add i64 %903, %620
  %905 = inttoptr i64 %904 to ptr
  %906 = load i64, ptr %905, align 8
  %907 = and i64 %906, %624
  %908 = shl nsw i64 %907, 4
  %909 = add nsw i64 %908, %623
  %910 = inttoptr i64 %902 to ptr
  %911 = load <2 x i64>, ptr %910, align 8
  %912 = inttoptr i64 %909 to ptr
  %913 = load <2 x i64>, ptr %912, align 8
  %914 = icmp ne <2 x i64> %911, %913
  %915 = bitcast <2 x i1> %914 to i2
  %916 = icmp ne i2 %915, 0
  %917 = zext i1 %916 to i64
  store <2 x i64> %911, ptr %912, align 8
  %918 = sub nsw i64 %898, %855
  %919 = shl nuw i64 %917, %918
  %920 = or i64 %919, %896
  %921 = icmp samesign ugt i64 %897, 1
  br i1 %921, label %895, label %768
922:
  %923 = load i64, ptr %53, align 8
  %924 = load i64, ptr %13, align 8
  %925 = icmp eq i64 %924, 1
  %926 = sub i64 %616, %85
  %927 = icmp slt i64 %926, 1
  br i1 %927, label %928, label %975
928:
  %929 = icmp slt i64 %615, 1
  br i1 %929, label %1659, label %1017
930:
  %931 = icmp eq i64 %1108, 0
  br i1 %931, label %972, label %932
932:
  %933 = phi i64 [ %970, %932 ], [ %1027, %930 ]
  %934 = phi i64 [ %938, %932 ], [ %1108, %930 ]
  %935 = tail call i64 @llvm.cttz.i64(i64 %934, i1 true)
  %936 = add nsw i64 %935, %1029
  %937 = add nsw i64 %934, -1
  %938 = and i64 %937, %934
  %939 = shl i64 %936, 3
  %940 = add i64 %939, %620
  %941 = inttoptr i64 %940 to ptr
  %942 = load i64, ptr %941, align 8
  %943 = lshr i64 %942, %1025
  %944 = shl nsw i64 %943, 6
  %945 = select i1 %925, i64 %944, i64 0
  %946 = add nsw i64 %945, %621
  %947 = inttoptr i64 %946 to ptr
  tail call void @llvm.prefetch.p0(ptr %947, i32 0, i32 3, i32 1)
  %948 = mul nsw i64 %936, 24
  %949 = add nsw i64 %948, %37
  %950 = mul nsw i64 %933, 24
  %951 = add nsw i64 %950, %37
  %952 = inttoptr i64 %951 to ptr
  %953 = inttoptr i64 %949 to ptr
  %954 = load <2 x i64>, ptr %953, align 8
  store <2 x i64> %954, ptr %952, align 8
  %955 = add i64 %949, 16
  %956 = inttoptr i64 %955 to ptr
  %957 = load i64, ptr %956, align 8
  %958 = add i64 %951, 16
  %959 = inttoptr i64 %958 to ptr
  store i64 %957, ptr %959, align 8
  %960 = shl i64 %933, 3
  %961 = add i64 %960, %620
  %962 = inttoptr i64 %961 to ptr
  store i64 %942, ptr %962, align 8
  %963 = shl i64 %936, 2
  %964 = add i64 %963, %40
  %965 = inttoptr i64 %964 to ptr
  %966 = load i32, ptr %965, align 4
  %967 = shl i64 %933, 2
  %968 = add i64 %967, %40
  %969 = inttoptr i64 %968 to ptr
  store i32 %966, ptr %969, align 4
  %970 = add nsw i64 %933, 1
  %971 = icmp eq i64 %938, 0
  br i1 %971, label %972, label %932
972:
  %973 = phi i64 [ %1027, %930 ], [ %1027, %1026 ], [ %970, %932 ]
  %974 = icmp samesign ugt i64 %1028, 1
  br i1 %974, label %1026, label %1659
975:
  %976 = phi i64 [ %993, %975 ], [ %926, %922 ]
  %977 = phi i64 [ %994, %975 ], [ %85, %922 ]
  %978 = mul nsw i64 %977, 24
  %979 = add nsw i64 %978, %923
  %980 = add i64 %979, 8
  %981 = inttoptr i64 %979 to ptr
  %982 = load i64, ptr %981, align 8
  %983 = xor i64 %982, -2960836687051489901
  %984 = inttoptr i64 %980 to ptr
  %985 = load i64, ptr %984, align 8
  %986 = xor i64 %985, -7046029254386353131
  %987 = zext i64 %983 to i128
  %988 = zext i64 %986 to i128
  %989 = mul nuw i128 %988, %987
  %990 = lshr i128 %989, 64
  %991 = xor i128 %990, %989
  %992 = trunc i128 %991 to i64
  %993 = add nsw i64 %976, -1
  %994 = add i64 %977, 1
  %995 = add i64 %979, 16
  %996 = inttoptr i64 %995 to ptr
  %997 = load i64, ptr %996, align 8
  %998 = xor i64 %997, %992
  %999 = lshr i64 %998, 32
  %1000 = xor i64 %999, %998
  %1001 = mul i64 %1000, -2960836687051489901
  %1002 = lshr i64 %1001, 32
  %1003 = xor i64 %1002, %1001
  %1004 = mul i64 %1003, -2960836687051489901
  %1005 = lshr i64 %1004, 32
  %1006 = xor i64 %1005, %1004
  %1007 = or i64 %1006, 4294967296
  %1008 = and i64 %1007, %624
  %1009 = mul nsw i64 %1008, 24
  %1010 = add nsw i64 %1009, %623
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = load <2 x i64>, ptr %981, align 8
  store <2 x i64> %1012, ptr %1011, align 8
  %1013 = load i64, ptr %996, align 8
  %1014 = add i64 %1010, 16
  %1015 = inttoptr i64 %1014 to ptr
  store i64 %1013, ptr %1015, align 8
  %1016 = icmp samesign ugt i64 %976, 1
  br i1 %1016, label %975, label %928
1017:
  %1018 = urem i64 %615, 60
  %1019 = icmp ne i64 %1018, 0
  %1020 = udiv i64 %615, 60
  %1021 = zext i1 %1019 to i64
  %1022 = add nuw nsw i64 %1020, %1021
  %1023 = icmp eq i64 %1022, 0
  br i1 %1023, label %1659, label %1024
1024:
  %1025 = sub nsw i64 64, %622
  br label %1026
1026:
  %1027 = phi i64 [ 0, %1024 ], [ %973, %972 ]
  %1028 = phi i64 [ %1022, %1024 ], [ %1030, %972 ]
  %1029 = phi i64 [ 0, %1024 ], [ %1031, %972 ]
  %1030 = add nsw i64 %1028, -1
  %1031 = add i64 %1029, 60
  %1032 = tail call i64 @llvm.smin.i64(i64 %1031, i64 %615)
  %1033 = sub i64 %1032, %1029
  %1034 = tail call i64 @llvm.smax.i64(i64 %1033, i64 0)
  %1035 = icmp slt i64 %1033, 1
  br i1 %1035, label %972, label %1036
1036:
  %1037 = phi i64 [ %1054, %1036 ], [ %1034, %1026 ]
  %1038 = phi i64 [ %1055, %1036 ], [ %1029, %1026 ]
  %1039 = mul nsw i64 %1038, 24
  %1040 = add nsw i64 %1039, %37
  %1041 = add i64 %1040, 8
  %1042 = inttoptr i64 %1040 to ptr
  %1043 = load i64, ptr %1042, align 8
  %1044 = xor i64 %1043, -2960836687051489901
  %1045 = inttoptr i64 %1041 to ptr
  %1046 = load i64, ptr %1045, align 8
  %1047 = xor i64 %1046, -7046029254386353131
  %1048 = zext i64 %1044 to i128
  %1049 = zext i64 %1047 to i128
  %1050 = mul nuw i128 %1049, %1048
  %1051 = lshr i128 %1050, 64
  %1052 = xor i128 %1051, %1050
  %1053 = trunc i128 %1052 to i64
  %1054 = add nsw i64 %1037, -1
  %1055 = add i64 %1038, 1
  %1056 = add i64 %1040, 16
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load i64, ptr %1057, align 8
  %1059 = xor i64 %1058, %1053
  %1060 = lshr i64 %1059, 32
  %1061 = xor i64 %1060, %1059
  %1062 = mul i64 %1061, -2960836687051489901
  %1063 = lshr i64 %1062, 32
  %1064 = xor i64 %1063, %1062
  %1065 = mul i64 %1064, -2960836687051489901
  %1066 = lshr i64 %1065, 32
  %1067 = xor i64 %1066, %1065
  %1068 = or i64 %1067, 4294967296
  %1069 = shl i64 %1038, 3
  %1070 = add i64 %1069, %620
  %1071 = inttoptr i64 %1070 to ptr
  store i64 %1068, ptr %1071, align 8
  %1072 = icmp samesign ugt i64 %1037, 1
  br i1 %1072, label %1036, label %1073
1073:
  %1074 = phi i64 [ %1108, %1073 ], [ 0, %1036 ]
  %1075 = phi i64 [ %1077, %1073 ], [ %1034, %1036 ]
  %1076 = phi i64 [ %1078, %1073 ], [ %1029, %1036 ]
  %1077 = add nsw i64 %1075, -1
  %1078 = add i64 %1076, 1
  %1079 = mul nsw i64 %1076, 24
  %1080 = add nsw i64 %1079, %37
  %1081 = shl i64 %1076, 3
  %1082 = add i64 %1081, %620
  %1083 = inttoptr i64 %1082 to ptr
  %1084 = load i64, ptr %1083, align 8
  %1085 = and i64 %1084, %624
  %1086 = mul nsw i64 %1085, 24
  %1087 = add nsw i64 %1086, %623
  %1088 = inttoptr i64 %1080 to ptr
  %1089 = load <2 x i64>, ptr %1088, align 8
  %1090 = inttoptr i64 %1087 to ptr
  %1091 = load <2 x i64>, ptr %1090, align 8
  %1092 = icmp ne <2 x i64> %1089, %1091
  %1093 = bitcast <2 x i1> %1092 to i2
  %1094 = add i64 %1080, 16
  %1095 = inttoptr i64 %1094 to ptr
  %1096 = load i64, ptr %1095, align 8
  %1097 = add i64 %1087, 16
  %1098 = inttoptr i64 %1097 to ptr
  %1099 = load i64, ptr %1098, align 8
  %1100 = icmp ne i64 %1096, %1099
  %1101 = zext i1 %1100 to i2
  %1102 = or i2 %1101, %1093
  %1103 = icmp ne i2 %1102, 0
  %1104 = zext i1 %1103 to i64
  store <2 x i64> %1089, ptr %1090, align 8
  %1105 = load i64, ptr %1095, align 8
  store i64 %1105, ptr %1098, align 8
  %1106 = sub nsw i64 %1076, %1029
  %1107 = shl nuw i64 %1104, %1106
  %1108 = or i64 %1107, %1074
  %1109 = icmp samesign ugt i64 %1075, 1
  br i1 %1109, label %1073, label %930
1110:
  %1111 = load i64, ptr %53, align 8
  %1112 = load i64, ptr %13, align 8
  %1113 = icmp eq i64 %1112, 1
  %1114 = sub i64 %616, %85
  %1115 = icmp slt i64 %1114, 1
  br i1 %1115, label %1157, label %1237
1116:
  %1117 = add nsw i64 %1238, -1
  %1118 = add i64 %1239, 1
  %1119 = lshr i64 %1155, 32
  %1120 = xor i64 %1119, %1155
  %1121 = mul i64 %1120, -2960836687051489901
  %1122 = lshr i64 %1121, 32
  %1123 = xor i64 %1122, %1121
  %1124 = mul i64 %1123, -2960836687051489901
  %1125 = lshr i64 %1124, 32
  %1126 = xor i64 %1125, %1124
  %1127 = or i64 %1126, 4294967296
  %1128 = and i64 %1127, %624
  %1129 = shl nsw i64 %1128, 5
  %1130 = add nsw i64 %1129, %623
  %1131 = inttoptr i64 %1130 to ptr
  %1132 = inttoptr i64 %1241 to ptr
  %1133 = load <4 x i64>, ptr %1132, align 8
  store <4 x i64> %1133, ptr %1131, align 8
  %1134 = icmp sgt i64 %1238, 1
  br i1 %1134, label %1237, label %1157
1135:
  %1136 = phi i64 [ -7046029254386353131, %1237 ], [ %1155, %1135 ]
  %1137 = phi i64 [ 2, %1237 ], [ %1139, %1135 ]
  %1138 = phi i64 [ 0, %1237 ], [ %1140, %1135 ]
  %1139 = add nsw i64 %1137, -1
  %1140 = add nuw nsw i64 %1138, 2
  %1141 = shl i64 %1138, 3
  %1142 = add i64 %1141, %1241
  %1143 = inttoptr i64 %1142 to ptr
  %1144 = load i64, ptr %1143, align 8
  %1145 = xor i64 %1144, -2960836687051489901
  %1146 = add i64 %1242, %1141
  %1147 = inttoptr i64 %1146 to ptr
  %1148 = load i64, ptr %1147, align 8
  %1149 = xor i64 %1148, %1136
  %1150 = zext i64 %1145 to i128
  %1151 = zext i64 %1149 to i128
  %1152 = mul nuw i128 %1151, %1150
  %1153 = lshr i128 %1152, 64
  %1154 = xor i128 %1153, %1152
  %1155 = trunc i128 %1154 to i64
  %1156 = icmp samesign ugt i64 %1137, 1
  br i1 %1156, label %1135, label %1116
1157:
  %1158 = icmp slt i64 %615, 1
  br i1 %1158, label %1659, label %1243
1159:
  %1160 = add nsw i64 %1263, -1
  %1161 = add i64 %1264, 1
  %1162 = lshr i64 %1195, 32
  %1163 = xor i64 %1162, %1195
  %1164 = mul i64 %1163, -2960836687051489901
  %1165 = lshr i64 %1164, 32
  %1166 = xor i64 %1165, %1164
  %1167 = mul i64 %1166, -2960836687051489901
  %1168 = lshr i64 %1167, 32
  %1169 = xor i64 %1168, %1167
  %1170 = or i64 %1169, 4294967296
  %1171 = shl i64 %1264, 3
  %1172 = add i64 %1171, %620
  %1173 = inttoptr i64 %1172 to ptr
  store i64 %1170, ptr %1173, align 8
  %1174 = icmp sgt i64 %1263, 1
  br i1 %1174, label %1262, label %1268
1175:
  %1176 = phi i64 [ -7046029254386353131, %1262 ], [ %1195, %1175 ]
  %1177 = phi i64 [ 2, %1262 ], [ %1179, %1175 ]
  %1178 = phi i64 [ 0, %1262 ], [ %1180, %1175 ]
  %1179 = add nsw i64 %1177, -1
  %1180 = add nuw nsw i64 %1178, 2
  %1181 = shl i64 %1178, 3
  %1182 = add i64 %1181, %1266
  %1183 = inttoptr i64 %1182 to ptr
  %1184 = load i64, ptr %1183, align 8
  %1185 = xor i64 %1184, -2960836687051489901
  %1186 = add i64 %1267, %1181
  %1187 = inttoptr i64 %1186 to ptr
  %1188 = load i64, ptr %1187, align 8
  %1189 = xor i64 %1188, %1176
  %1190 = zext i64 %1185 to i128
  %1191 = zext i64 %1189 to i128
  %1192 = mul nuw i128 %1191, %1190
  %1193 = lshr i128 %1192, 64
  %1194 = xor i128 %1193, %1192
  %1195 = trunc i128 %1194 to i64
  %1196 = icmp samesign ugt i64 %1177, 1
  br i1 %1196, label %1175, label %1159
1197:
  %1198 = icmp eq i64 %1293, 0
  br i1 %1198, label %1234, label %1199
1199:
  %1200 = phi i64 [ %1232, %1199 ], [ %1253, %1197 ]
  %1201 = phi i64 [ %1205, %1199 ], [ %1293, %1197 ]
  %1202 = tail call i64 @llvm.cttz.i64(i64 %1201, i1 true)
  %1203 = add nsw i64 %1202, %1255
  %1204 = add nsw i64 %1201, -1
  %1205 = and i64 %1204, %1201
  %1206 = shl i64 %1203, 3
  %1207 = add i64 %1206, %620
  %1208 = inttoptr i64 %1207 to ptr
  %1209 = load i64, ptr %1208, align 8
  %1210 = lshr i64 %1209, %1251
  %1211 = shl nsw i64 %1210, 6
  %1212 = select i1 %1113, i64 %1211, i64 0
  %1213 = add nsw i64 %1212, %621
  %1214 = inttoptr i64 %1213 to ptr
  tail call void @llvm.prefetch.p0(ptr %1214, i32 0, i32 3, i32 1)
  %1215 = shl nsw i64 %1200, 5
  %1216 = add nsw i64 %1215, %37
  %1217 = shl nsw i64 %1203, 5
  %1218 = add nsw i64 %1217, %37
  %1219 = inttoptr i64 %1216 to ptr
  %1220 = inttoptr i64 %1218 to ptr
  %1221 = load <4 x i64>, ptr %1220, align 8
  store <4 x i64> %1221, ptr %1219, align 8
  %1222 = shl i64 %1200, 3
  %1223 = add i64 %1222, %620
  %1224 = inttoptr i64 %1223 to ptr
  store i64 %1209, ptr %1224, align 8
  %1225 = shl i64 %1203, 2
  %1226 = add i64 %1225, %40
  %1227 = inttoptr i64 %1226 to ptr
  %1228 = load i32, ptr %1227, align 4
  %1229 = shl i64 %1200, 2
  %1230 = add i64 %1229, %40
  %1231 = inttoptr i64 %1230 to ptr
  store i32 %1228, ptr %1231, align 4
  %1232 = add nsw i64 %1200, 1
  %1233 = icmp eq i64 %1205, 0
  br i1 %1233, label %1234, label %1199
1234:
  %1235 = phi i64 [ %1253, %1197 ], [ %1253, %1252 ], [ %1232, %1199 ]
  %1236 = icmp sgt i64 %1254, 1
  br i1 %1236, label %1252, label %1659
1237:
  %1238 = phi i64 [ %1117, %1116 ], [ %1114, %1110 ]
  %1239 = phi i64 [ %1118, %1116 ], [ %85, %1110 ]
  %1240 = shl nsw i64 %1239, 5
  %1241 = add nsw i64 %1240, %1111
  %1242 = add i64 %1241, 8
  br label %1135
1243:
  %1244 = urem i64 %615, 60
  %1245 = icmp ne i64 %1244, 0
  %1246 = udiv i64 %615, 60
  %1247 = zext i1 %1245 to i64
  %1248 = add nuw nsw i64 %1246, %1247
  %1249 = icmp eq i64 %1248, 0
  br i1 %1249, label %1659, label %1250
1250:
  %1251 = sub nsw i64 64, %622
  br label %1252
1252:
  %1253 = phi i64 [ 0, %1250 ], [ %1235, %1234 ]
  %1254 = phi i64 [ %1248, %1250 ], [ %1256, %1234 ]
  %1255 = phi i64 [ 0, %1250 ], [ %1257, %1234 ]
  %1256 = add nsw i64 %1254, -1
  %1257 = add i64 %1255, 60
  %1258 = tail call i64 @llvm.smin.i64(i64 %1257, i64 %615)
  %1259 = sub i64 %1258, %1255
  %1260 = tail call i64 @llvm.smax.i64(i64 %1259, i64 0)
  %1261 = icmp slt i64 %1259, 1
  br i1 %1261, label %1234, label %1262
1262:
  %1263 = phi i64 [ %1160, %1159 ], [ %1260, %1252 ]
  %1264 = phi i64 [ %1161, %1159 ], [ %1255, %1252 ]
  %1265 = shl nsw i64 %1264, 5
  %1266 = add nsw i64 %1265, %37
  %1267 = add i64 %1266, 8
  br label %1175
1268:
  %1269 = phi i64 [ %1293, %1268 ], [ 0, %1159 ]
  %1270 = phi i64 [ %1272, %1268 ], [ %1260, %1159 ]
  %1271 = phi i64 [ %1273, %1268 ], [ %1255, %1159 ]
  %1272 = add nsw i64 %1270, -1
  %1273 = add i64 %1271, 1
  %1274 = shl nsw i64 %1271, 5
  %1275 = add nsw i64 %1274, %37
  %1276 = shl i64 %1271, 3
  %1277 = add i64 %1276, %620
  %1278 = inttoptr i64 %1277 to ptr
  %1279 = load i64, ptr %1278, align 8
  %1280 = and i64 %1279, %624
  %1281 = shl nsw i64 %1280, 5
  %1282 = add nsw i64 %1281, %623
  %1283 = inttoptr i64 %1275 to ptr
  %1284 = load <4 x i64>, ptr %1283, align 8
  %1285 = inttoptr i64 %1282 to ptr
  %1286 = load <4 x i64>, ptr %1285, align 8
  %1287 = icmp ne <4 x i64> %1284, %1286
  %1288 = bitcast <4 x i1> %1287 to i4
  %1289 = icmp ne i4 %1288, 0
  %1290 = zext i1 %1289 to i64
  store <4 x i64> %1284, ptr %1285, align 8
  %1291 = sub nsw i64 %1271, %1255
  %1292 = shl nuw i64 %1290, %1291
  %1293 = or i64 %1292, %1269
  %1294 = icmp sgt i64 %1270, 1
  br i1 %1294, label %1268, label %1197
1295:
  %1296 = shl i64 %619, 3
  %1297 = load i64, ptr %53, align 8
  %1298 = load i64, ptr %13, align 8
  %1299 = icmp eq i64 %1298, 1
  %1300 = sub i64 %616, %85
  %1301 = icmp slt i64 %1300, 1
  br i1 %1301, label %1362, label %1302
1302:
  %1303 = add nsw i64 %619, -1
  %1304 = icmp slt i64 %619, 2
  %1305 = and i64 %1303, -9223372036854775807
  %1306 = icmp eq i64 %1305, 1
  %1307 = lshr i64 %1303, 1
  %1308 = zext i1 %1306 to i64
  %1309 = add nuw nsw i64 %1307, %1308
  %1310 = and i64 %619, 1
  %1311 = icmp eq i64 %1310, 0
  %1312 = shl i64 %1303, 3
  %1313 = icmp sgt i64 %619, 3
  %1314 = and i64 %619, 2
  %1315 = icmp eq i64 %1314, 0
  br label %1531
1316:
  %1317 = phi i64 [ -7046029254386353131, %1531 ], [ %1360, %1340 ]
  br i1 %1311, label %1323, label %1318
1318:
  %1319 = add i64 %1537, %1312
  %1320 = inttoptr i64 %1319 to ptr
  %1321 = load i64, ptr %1320, align 8
  %1322 = xor i64 %1321, %1317
  br label %1323
1323:
  %1324 = phi i64 [ %1322, %1318 ], [ %1317, %1316 ]
  %1325 = lshr i64 %1324, 32
  %1326 = xor i64 %1325, %1324
  %1327 = mul i64 %1326, -2960836687051489901
  %1328 = lshr i64 %1327, 32
  %1329 = xor i64 %1328, %1327
  %1330 = mul i64 %1329, -2960836687051489901
  %1331 = lshr i64 %1330, 32
  %1332 = xor i64 %1331, %1330
  %1333 = or i64 %1332, 4294967296
  %1334 = and i64 %1333, %624
  %1335 = mul i64 %1334, %1296
  %1336 = add nsw i64 %1335, %623
  br i1 %1313, label %1538, label %1337
1337:
  br i1 %1315, label %1559, label %1550
1338:
  %1339 = add i64 %1537, 8
  br label %1340
1340:
  %1341 = phi i64 [ -7046029254386353131, %1338 ], [ %1360, %1340 ]
  %1342 = phi i64 [ %1309, %1338 ], [ %1344, %1340 ]
  %1343 = phi i64 [ 0, %1338 ], [ %1345, %1340 ]
  %1344 = add nsw i64 %1342, -1
  %1345 = add nuw i64 %1343, 2
  %1346 = shl i64 %1343, 3
  %1347 = add i64 %1346, %1537
  %1348 = inttoptr i64 %1347 to ptr
  %1349 = load i64, ptr %1348, align 8
  %1350 = xor i64 %1349, -2960836687051489901
  %1351 = add i64 %1339, %1346
  %1352 = inttoptr i64 %1351 to ptr
  %1353 = load i64, ptr %1352, align 8
  %1354 = xor i64 %1353, %1341
  %1355 = zext i64 %1350 to i128
  %1356 = zext i64 %1354 to i128
  %1357 = mul nuw i128 %1356, %1355
  %1358 = lshr i128 %1357, 64
  %1359 = xor i128 %1358, %1357
  %1360 = trunc i128 %1359 to i64
  %1361 = icmp sgt i64 %1342, 1
  br i1 %1361, label %1340, label %1316
1362:
  %1363 = icmp slt i64 %615, 1
  br i1 %1363, label %1659, label %1570
1364:
  %1365 = phi i64 [ 0, %1577 ], [ %1529, %1528 ]
  %1366 = phi i64 [ %1575, %1577 ], [ %1368, %1528 ]
  %1367 = phi i64 [ 0, %1577 ], [ %1369, %1528 ]
  %1368 = add nsw i64 %1366, -1
  %1369 = add i64 %1367, 60
  %1370 = tail call i64 @llvm.smin.i64(i64 %1369, i64 %615)
  %1371 = sub i64 %1370, %1367
  %1372 = tail call i64 @llvm.smax.i64(i64 %1371, i64 0)
  %1373 = icmp slt i64 %1371, 1
  br i1 %1373, label %1528, label %1594
1374:
  %1375 = phi i64 [ -7046029254386353131, %1594 ], [ %1418, %1398 ]
  br i1 %1586, label %1381, label %1376
1376:
  %1377 = add i64 %1600, %1587
  %1378 = inttoptr i64 %1377 to ptr
  %1379 = load i64, ptr %1378, align 8
  %1380 = xor i64 %1379, %1375
  br label %1381
1381:
  %1382 = phi i64 [ %1380, %1376 ], [ %1375, %1374 ]
  %1383 = lshr i64 %1382, 32
  %1384 = xor i64 %1383, %1382
  %1385 = mul i64 %1384, -2960836687051489901
  %1386 = lshr i64 %1385, 32
  %1387 = xor i64 %1386, %1385
  %1388 = mul i64 %1387, -2960836687051489901
  %1389 = lshr i64 %1388, 32
  %1390 = xor i64 %1389, %1388
  %1391 = or i64 %1390, 4294967296
  %1392 = shl i64 %1596, 3
  %1393 = add i64 %1392, %620
  %1394 = inttoptr i64 %1393 to ptr
  store i64 %1391, ptr %1394, align 8
  %1395 = icmp samesign ugt i64 %1595, 1
  br i1 %1395, label %1594, label %1601
1396:
  %1397 = add i64 %1600, 8
  br label %1398
1398:
  %1399 = phi i64 [ -7046029254386353131, %1396 ], [ %1418, %1398 ]
  %1400 = phi i64 [ %1584, %1396 ], [ %1402, %1398 ]
  %1401 = phi i64 [ 0, %1396 ], [ %1403, %1398 ]
  %1402 = add nsw i64 %1400, -1
  %1403 = add nuw i64 %1401, 2
  %1404 = shl i64 %1401, 3
  %1405 = add i64 %1404, %1600
  %1406 = inttoptr i64 %1405 to ptr
  %1407 = load i64, ptr %1406, align 8
  %1408 = xor i64 %1407, -2960836687051489901
  %1409 = add i64 %1397, %1404
  %1410 = inttoptr i64 %1409 to ptr
  %1411 = load i64, ptr %1410, align 8
  %1412 = xor i64 %1411, %1399
  %1413 = zext i64 %1408 to i128
  %1414 = zext i64 %1412 to i128
  %1415 = mul nuw i128 %1414, %1413
  %1416 = lshr i128 %1415, 64
  %1417 = xor i128 %1416, %1415
  %1418 = trunc i128 %1417 to i64
  %1419 = icmp sgt i64 %1400, 1
  br i1 %1419, label %1398, label %1374
1420:
  %1421 = phi i64 [ %1433, %1420 ], [ 0, %1601 ]
  %1422 = phi i64 [ %1434, %1420 ], [ 0, %1601 ]
  %1423 = shl nsw i64 %1422, 3
  %1424 = add nsw i64 %1423, %1608
  %1425 = add nsw i64 %1423, %1615
  %1426 = inttoptr i64 %1424 to ptr
  %1427 = load <4 x i64>, ptr %1426, align 8
  %1428 = inttoptr i64 %1425 to ptr
  %1429 = load <4 x i64>, ptr %1428, align 8
  %1430 = icmp ne <4 x i64> %1427, %1429
  %1431 = bitcast <4 x i1> %1430 to i4
  %1432 = zext i4 %1431 to i64
  %1433 = or i64 %1421, %1432
  %1434 = add nuw nsw i64 %1422, 4
  %1435 = add nuw nsw i64 %1422, 8
  %1436 = icmp sgt i64 %1435, %619
  br i1 %1436, label %1437, label %1420
1437:
  %1438 = phi i64 [ 0, %1601 ], [ %1433, %1420 ]
  %1439 = phi i64 [ 0, %1601 ], [ %1434, %1420 ]
  br i1 %1590, label %1453, label %1440
1440:
  %1441 = shl nsw i64 %1439, 3
  %1442 = add nsw i64 %1441, %1608
  %1443 = add nsw i64 %1441, %1615
  %1444 = inttoptr i64 %1442 to ptr
  %1445 = load <2 x i64>, ptr %1444, align 8
  %1446 = inttoptr i64 %1443 to ptr
  %1447 = load <2 x i64>, ptr %1446, align 8
  %1448 = icmp ne <2 x i64> %1445, %1447
  %1449 = bitcast <2 x i1> %1448 to i2
  %1450 = zext i2 %1449 to i64
  %1451 = or i64 %1438, %1450
  %1452 = add nsw i64 %1439, 2
  br label %1453
1453:
  %1454 = phi i64 [ %1451, %1440 ], [ %1438, %1437 ]
  %1455 = phi i64 [ %1452, %1440 ], [ %1439, %1437 ]
  br i1 %1586, label %1467, label %1456
1456:
  %1457 = shl i64 %1455, 3
  %1458 = add i64 %1457, %1608
  %1459 = inttoptr i64 %1458 to ptr
  %1460 = load i64, ptr %1459, align 8
  %1461 = add i64 %1457, %1615
  %1462 = inttoptr i64 %1461 to ptr
  %1463 = load i64, ptr %1462, align 8
  %1464 = icmp ne i64 %1460, %1463
  %1465 = zext i1 %1464 to i64
  %1466 = or i64 %1454, %1465
  br label %1467
1467:
  %1468 = phi i64 [ %1466, %1456 ], [ %1454, %1453 ]
  %1469 = icmp ne i64 %1468, 0
  %1470 = zext i1 %1469 to i64
  br i1 %1588, label %1471, label %1482
1471:
  %1472 = phi i64 [ %1479, %1471 ], [ 0, %1467 ]
  %1473 = shl nsw i64 %1472, 3
  %1474 = add nsw i64 %1473, %1608
  %1475 = add nsw i64 %1473, %1615
  %1476 = inttoptr i64 %1475 to ptr
  %1477 = inttoptr i64 %1474 to ptr
  %1478 = load <4 x i64>, ptr %1477, align 8
  store <4 x i64> %1478, ptr %1476, align 8
  %1479 = add nuw nsw i64 %1472, 4
  %1480 = add nuw nsw i64 %1472, 8
  %1481 = icmp sgt i64 %1480, %619
  br i1 %1481, label %1482, label %1471
1482:
  %1483 = phi i64 [ 0, %1467 ], [ %1479, %1471 ]
  br i1 %1590, label %1492, label %1484
1484:
  %1485 = shl nsw i64 %1483, 3
  %1486 = add nsw i64 %1485, %1608
  %1487 = add nsw i64 %1485, %1615
  %1488 = inttoptr i64 %1487 to ptr
  %1489 = inttoptr i64 %1486 to ptr
  %1490 = load <2 x i64>, ptr %1489, align 8
  store <2 x i64> %1490, ptr %1488, align 8
  %1491 = add nsw i64 %1483, 2
  br label %1492
1492:
  %1493 = phi i64 [ %1491, %1484 ], [ %1483, %1482 ]
  br i1 %1586, label %1501, label %1494
1494:
  %1495 = shl i64 %1493, 3
  %1496 = add i64 %1495, %1608
  %1497 = inttoptr i64 %1496 to ptr
  %1498 = load i64, ptr %1497, align 8
  %1499 = add i64 %1495, %1615
  %1500 = inttoptr i64 %1499 to ptr
  store i64 %1498, ptr %1500, align 8
  br label %1501
1501:
  %1502 = sub nsw i64 %1604, %1367
  %1503 = shl nuw i64 %1470, %1502
  %1504 = or i64 %1503, %1602
  %1505 = icmp sgt i64 %1603, 1
  br i1 %1505, label %1601, label %1506
1506:
  %1507 = icmp eq i64 %1504, 0
  br i1 %1507, label %1528, label %1508
1508:
  %1509 = phi i64 [ %1514, %1646 ], [ %1504, %1506 ]
  %1510 = phi i64 [ %1657, %1646 ], [ %1365, %1506 ]
  %1511 = tail call i64 @llvm.cttz.i64(i64 %1509, i1 true)
  %1512 = add nsw i64 %1511, %1367
  %1513 = add nsw i64 %1509, -1
  %1514 = and i64 %1513, %1509
  %1515 = shl i64 %1512, 3
  %1516 = add i64 %1515, %620
  %1517 = inttoptr i64 %1516 to ptr
  %1518 = load i64, ptr %1517, align 8
  %1519 = lshr i64 %1518, %1591
  %1520 = shl nsw i64 %1519, 6
  %1521 = select i1 %1299, i64 %1520, i64 0
  %1522 = add nsw i64 %1521, %621
  %1523 = inttoptr i64 %1522 to ptr
  tail call void @llvm.prefetch.p0(ptr %1523, i32 0, i32 3, i32 1)
  %1524 = mul nsw i64 %1512, %1296
  %1525 = add nsw i64 %1524, %37
  %1526 = mul nsw i64 %1510, %1296
  %1527 = add nsw i64 %1526, %37
  br i1 %1588, label %1616, label %1627
1528:
  %1529 = phi i64 [ %1365, %1506 ], [ %1365, %1364 ], [ %1657, %1646 ]
  %1530 = icmp sgt i64 %1366, 1
  br i1 %1530, label %1364, label %1659
1531:
  %1532 = phi i64 [ %1300, %1302 ], [ %1534, %1568 ]
  %1533 = phi i64 [ %85, %1302 ], [ %1535, %1568 ]
  %1534 = add nsw i64 %1532, -1
  %1535 = add i64 %1533, 1
  %1536 = mul nsw i64 %1533, %1296
  %1537 = add nsw i64 %1536, %1297
  br i1 %1304, label %1316, label %1338
1538:
  %1539 = phi i64 [ %1546, %1538 ], [ 0, %1323 ]
  %1540 = shl nsw i64 %1539, 3
  %1541 = add nsw i64 %1540, %1537
  %1542 = add nsw i64 %1540, %1336
  %1543 = inttoptr i64 %1542 to ptr
  %1544 = inttoptr i64 %1541 to ptr
  %1545 = load <4 x i64>, ptr %1544, align 8
  store <4 x i64> %1545, ptr %1543, align 8
  %1546 = add nuw nsw i64 %1539, 4
  %1547 = add nuw nsw i64 %1539, 8
  %1548 = icmp sgt i64 %1547, %619
  br i1 %1548, label %1549, label %1538
1549:
  br i1 %1315, label %1559, label %1550
1550:
  %1551 = phi i64 [ 0, %1337 ], [ %1546, %1549 ]
  %1552 = shl nsw i64 %1551, 3
  %1553 = add nsw i64 %1552, %1537
  %1554 = add nsw i64 %1552, %1336
  %1555 = inttoptr i64 %1554 to ptr
  %1556 = inttoptr i64 %1553 to ptr
  %1557 = load <2 x i64>, ptr %1556, align 8
  store <2 x i64> %1557, ptr %1555, align 8
  %1558 = add nsw i64 %1551, 2
  br label %1559
1559:
  %1560 = phi i64 [ %1558, %1550 ], [ %1546, %1549 ], [ 0, %1337 ]
  br i1 %1311, label %1568, label %1561
1561:
  %1562 = shl i64 %1560, 3
  %1563 = add i64 %1562, %1537
  %1564 = inttoptr i64 %1563 to ptr
  %1565 = load i64, ptr %1564, align 8
  %1566 = add i64 %1562, %1336
  %1567 = inttoptr i64 %1566 to ptr
  store i64 %1565, ptr %1567, align 8
  br label %1568
1568:
  %1569 = icmp samesign ugt i64 %1532, 1
  br i1 %1569, label %1531, label %1362
1570:
  %1571 = urem i64 %615, 60
  %1572 = icmp ne i64 %1571, 0
  %1573 = udiv i64 %615, 60
  %1574 = zext i1 %1572 to i64
  %1575 = add nuw nsw i64 %1573, %1574
  %1576 = icmp eq i64 %1575, 0
  br i1 %1576, label %1659, label %1577
1577:
  %1578 = add nsw i64 %619, -1
  %1579 = icmp slt i64 %619, 2
  %1580 = and i64 %1578, -9223372036854775807
  %1581 = icmp eq i64 %1580, 1
  %1582 = lshr i64 %1578, 1
  %1583 = zext i1 %1581 to i64
  %1584 = add nuw nsw i64 %1582, %1583
  %1585 = and i64 %619, 1
  %1586 = icmp eq i64 %1585, 0
  %1587 = shl i64 %1578, 3
  %1588 = icmp sgt i64 %619, 3
  %1589 = and i64 %619, 2
  %1590 = icmp eq i64 %1589, 0
  %1591 = sub nsw i64 64, %622
  %1592 = icmp eq i64 %1584, 0
  %1593 = select i1 %1579, i1 true, i1 %1592
  br label %1364
1594:
  %1595 = phi i64 [ %1597, %1381 ], [ %1372, %1364 ]
  %1596 = phi i64 [ %1598, %1381 ], [ %1367, %1364 ]
  %1597 = add nsw i64 %1595, -1
  %1598 = add i64 %1596, 1
  %1599 = mul nsw i64 %1596, %1296
  %1600 = add nsw i64 %1599, %37
  br i1 %1593, label %1374, label %1396
1601:
  %1602 = phi i64 [ %1504, %1501 ], [ 0, %1381 ]
  %1603 = phi i64 [ %1605, %1501 ], [ %1372, %1381 ]
  %1604 = phi i64 [ %1606, %1501 ], [ %1367, %1381 ]
  %1605 = add nsw i64 %1603, -1
  %1606 = add i64 %1604, 1
  %1607 = mul nsw i64 %1604, %1296
  %1608 = add nsw i64 %1607, %37
  %1609 = shl i64 %1604, 3
  %1610 = add i64 %1609, %620
  %1611 = inttoptr i64 %1610 to ptr
  %1612 = load i64, ptr %1611, align 8
  %1613 = and i64 %1612, %624
  %1614 = mul i64 %1613, %1296
  %1615 = add nsw i64 %1614, %623
  br i1 %1588, label %1420, label %1437
1616:
  %1617 = phi i64 [ %1624, %1616 ], [ 0, %1508 ]
  %1618 = shl nsw i64 %1617, 3
  %1619 = add nsw i64 %1618, %1525
  %1620 = add nsw i64 %1618, %1527
  %1621 = inttoptr i64 %1620 to ptr
  %1622 = inttoptr i64 %1619 to ptr
  %1623 = load <4 x i64>, ptr %1622, align 8
  store <4 x i64> %1623, ptr %1621, align 8
  %1624 = add nuw nsw i64 %1617, 4
  %1625 = add nuw nsw i64 %1617, 8
  %1626 = icmp sgt i64 %1625, %619
  br i1 %1626, label %1627, label %1616
1627:
  %1628 = phi i64 [ 0, %1508 ], [ %1624, %1616 ]
  br i1 %1590, label %1637, label %1629
1629:
  %1630 = shl nsw i64 %1628, 3
  %1631 = add nsw i64 %1630, %1525
  %1632 = add nsw i64 %1630, %1527
  %1633 = inttoptr i64 %1632 to ptr
  %1634 = inttoptr i64 %1631 to ptr
  %1635 = load <2 x i64>, ptr %1634, align 8
  store <2 x i64> %1635, ptr %1633, align 8
  %1636 = add nsw i64 %1628, 2
  br label %1637
1637:
  %1638 = phi i64 [ %1636, %1629 ], [ %1628, %1627 ]
  br i1 %1586, label %1646, label %1639
1639:
  %1640 = shl i64 %1638, 3
  %1641 = add i64 %1640, %1525
  %1642 = inttoptr i64 %1641 to ptr
  %1643 = load i64, ptr %1642, align 8
  %1644 = add i64 %1640, %1527
  %1645 = inttoptr i64 %1644 to ptr
  store i64 %1643, ptr %1645, align 8
  br label %1646
1646:
  %1647 = shl i64 %1510, 3
  %1648 = add i64 %1647, %620
  %1649 = inttoptr i64 %1648 to ptr
  store i64 %1518, ptr %1649, align 8
  %1650 = shl i64 %1512, 2
  %1651 = add i64 %1650, %40
  %1652 = inttoptr i64 %1651 to ptr
  %1653 = load i32, ptr %1652, align 4
  %1654 = shl i64 %1510, 2
  %1655 = add i64 %1654, %40
  %1656 = inttoptr i64 %1655 to ptr
  store i32 %1653, ptr %1656, align 4
  %1657 = add nsw i64 %1510, 1
  %1658 = icmp eq i64 %1514, 0
  br i1 %1658, label %1528, label %1508
1659:
  %1660 = phi i64 [ %615, %612 ], [ %1529, %1528 ], [ %973, %972 ], [ %806, %805 ], [ %669, %668 ], [ 0, %695 ], [ 0, %631 ], [ 0, %843 ], [ 0, %766 ], [ 0, %1017 ], [ 0, %928 ], [ 0, %1243 ], [ 0, %1157 ], [ 0, %1570 ], [ 0, %1362 ], [ %1235, %1234 ]
  %1661 = load i64, ptr %70, align 8
  %1662 = load i64, ptr %0, align 8
  br i1 %50, label %1663, label %1765
1663:
  %1664 = load i64, ptr %32, align 8
  %1665 = load i64, ptr %13, align 8
  %1666 = load i64, ptr %11, align 8
  %1667 = mul nsw i64 %1666, 24
  %1668 = add nsw i64 %1667, %1664
  %1669 = inttoptr i64 %1668 to ptr
  %1670 = load i64, ptr %1669, align 8
  %1671 = add i64 %1668, 8
  %1672 = inttoptr i64 %1671 to ptr
  %1673 = load i64, ptr %1672, align 8
  %1674 = icmp slt i64 %1660, 1
  %1675 = add i64 %1668, 16
  %1676 = inttoptr i64 %1675 to ptr
  br i1 %1674, label %1761, label %1677
1677:
  %1678 = shl nsw i64 %1662, 3
  %1679 = icmp sgt i64 %1662, 3
  %1680 = and i64 %1662, 2
  %1681 = icmp eq i64 %1680, 0
  %1682 = and i64 %1662, 1
  %1683 = icmp eq i64 %1682, 0
  br label %1684
1684:
  %1685 = phi i64 [ 0, %1677 ], [ %1686, %1740 ]
  %1686 = add nuw nsw i64 %1685, 1
  %1687 = shl i64 %1685, 3
  %1688 = add i64 %1687, %1661
  %1689 = inttoptr i64 %1688 to ptr
  %1690 = load i64, ptr %1689, align 8
  %1691 = and i64 %1690, 4294967295
  %1692 = mul i64 %1691, %1665
  %1693 = lshr i64 %1692, 32
  %1694 = mul nuw nsw i64 %1693, 24
  %1695 = add nsw i64 %1694, %1664
  %1696 = icmp eq i64 %1693, %1666
  %1697 = add i64 %1695, 16
  %1698 = inttoptr i64 %1697 to ptr
  %1699 = load i64, ptr %1698, align 8
  %1700 = load i64, ptr %1676, align 8
  %1701 = shl i64 %1700, 3
  %1702 = add i64 %1701, %1661
  %1703 = inttoptr i64 %1702 to ptr
  store i64 %1690, ptr %1703, align 8
  %1704 = mul nsw i64 %1687, %1662
  %1705 = add nsw i64 %1704, %1670
  %1706 = inttoptr i64 %1695 to ptr
  %1707 = load i64, ptr %1706, align 8
  %1708 = mul nsw i64 %1678, %1699
  %1709 = add nsw i64 %1707, %1708
  br i1 %1679, label %1710, label %1721
1710:
  %1711 = phi i64 [ %1718, %1710 ], [ 0, %1684 ]
  %1712 = shl nsw i64 %1711, 3
  %1713 = add nsw i64 %1712, %1705
  %1714 = add nsw i64 %1712, %1709
  %1715 = inttoptr i64 %1714 to ptr
  %1716 = inttoptr i64 %1713 to ptr
  %1717 = load <4 x i64>, ptr %1716, align 8
  store <4 x i64> %1717, ptr %1715, align 8
  %1718 = add nuw nsw i64 %1711, 4
  %1719 = add nuw nsw i64 %1711, 8
  %1720 = icmp sgt i64 %1719, %1662
  br i1 %1720, label %1721, label %1710
1721:
  %1722 = phi i64 [ 0, %1684 ], [ %1718, %1710 ]
  br i1 %1681, label %1731, label %1723
1723:
  %1724 = shl nsw i64 %1722, 3
  %1725 = add nsw i64 %1724, %1705
  %1726 = add nsw i64 %1724, %1709
  %1727 = inttoptr i64 %1726 to ptr
  %1728 = inttoptr i64 %1725 to ptr
  %1729 = load <2 x i64>, ptr %1728, align 8
  store <2 x i64> %1729, ptr %1727, align 8
  %1730 = add nsw i64 %1722, 2
  br label %1731
1731:
  %1732 = phi i64 [ %1730, %1723 ], [ %1722, %1721 ]
  br i1 %1683, label %1740, label %1733
1733:
  %1734 = shl i64 %1732, 3
  %1735 = add i64 %1734, %1705
  %1736 = inttoptr i64 %1735 to ptr
  %1737 = load i64, ptr %1736, align 8
  %1738 = add i64 %1734, %1709
  %1739 = inttoptr i64 %1738 to ptr
  store i64 %1737, ptr %1739, align 8
  br label %1740
1740:
  %1741 = add i64 %1695, 8
  %1742 = inttoptr i64 %1741 to ptr
  %1743 = load i64, ptr %1742, align 8
  %1744 = shl i64 %1685, 2
  %1745 = add i64 %1744, %1673
  %1746 = inttoptr i64 %1745 to ptr
  %1747 = load i32, ptr %1746, align 4
  %1748 = shl i64 %1699, 2
  %1749 = add i64 %1743, %1748
  %1750 = inttoptr i64 %1749 to ptr
  store i32 %1747, ptr %1750, align 4
  %1751 = add nsw i64 %1699, 1
  store i64 %1751, ptr %1698, align 8
  %1752 = load i64, ptr %71, align 8
  %1753 = sub nsw i64 64, %1752
  %1754 = lshr i64 %1690, %1753
  %1755 = shl nsw i64 %1754, 6
  %1756 = load i64, ptr %69, align 8
  %1757 = select i1 %1696, i64 %1755, i64 0
  %1758 = add nsw i64 %1757, %1756
  %1759 = inttoptr i64 %1758 to ptr
  tail call void @llvm.prefetch.p0(ptr %1759, i32 0, i32 3, i32 1)
  %1760 = icmp eq i64 %1686, %1660
  br i1 %1760, label %1761, label %1684
1761:
  %1762 = load i64, ptr %1676, align 8
  store i64 0, ptr %1676, align 8
  %1763 = load i64, ptr %70, align 8
  %1764 = load i64, ptr %0, align 8
  br label %1765
1765:
  %1766 = phi i64 [ %1764, %1761 ], [ %1662, %1659 ]
  %1767 = phi i64 [ %1763, %1761 ], [ %1661, %1659 ]
  %1768 = phi i64 [ %1762, %1761 ], [ %1660, %1659 ]
  %1769 = icmp sgt i64 %1768, 32
  %1770 = and i1 %31, %1769
  %1771 = add nsw i64 %1768, -32
  %1772 = select i1 %1770, i64 %1771, i64 0
  %1773 = load i64, ptr %53, align 8
  %1774 = load i64, ptr %69, align 8
  %1775 = shl nsw i64 %1766, 3
  %1776 = sub i64 %1768, %1772
  %1777 = icmp slt i64 %1776, 1
  br i1 %1777, label %1824, label %1778
1778:
  %1779 = load i64, ptr %71, align 8
  %1780 = sub nsw i64 64, %1779
  %1781 = icmp sgt i64 %1766, 2
  %1782 = lshr exact i64 %1775, 1
  %1783 = add i64 %1775, -8
  br label %1786
1784:
  %1785 = icmp samesign ugt i64 %1787, 1
  br i1 %1785, label %1786, label %1824
1786:
  %1787 = phi i64 [ %1776, %1778 ], [ %1789, %1784 ]
  %1788 = phi i64 [ %1772, %1778 ], [ %1790, %1784 ]
  %1789 = add nsw i64 %1787, -1
  %1790 = add nuw i64 %1788, 1
  %1791 = shl i64 %1788, 3
  %1792 = add i64 %1791, %1767
  %1793 = inttoptr i64 %1792 to ptr
  %1794 = load i64, ptr %1793, align 8
  %1795 = lshr i64 %1794, %1780
  %1796 = shl nsw i64 %1795, 6
  %1797 = add nsw i64 %1796, %1774
  %1798 = inttoptr i64 %1797 to ptr
  %1799 = load <8 x i64>, ptr %1798, align 64
  %1800 = insertelement <8 x i64> poison, i64 %1794, i64 0
  %1801 = shufflevector <8 x i64> %1800, <8 x i64> poison, <8 x i32> zeroinitializer
  %1802 = xor <8 x i64> %1801, %1799
  %1803 = icmp ult <8 x i64> %1802, splat (i64 4294967296)
  %1804 = bitcast <8 x i1> %1803 to i8
  %1805 = zext i8 %1804 to i64
  %1806 = tail call i64 @llvm.cttz.i64(i64 %1805, i1 false)
  %1807 = shl nuw nsw i64 %1806, 3
  %1808 = and i64 %1807, 56
  %1809 = add i64 %1808, %1797
  %1810 = inttoptr i64 %1809 to ptr
  %1811 = load i64, ptr %1810, align 8
  %1812 = and i64 %1811, 4294967295
  %1813 = add nsw i64 %1812, -1
  %1814 = mul nsw i64 %1813, %1775
  %1815 = icmp eq i8 %1804, 0
  %1816 = select i1 %1815, i64 0, i64 %1814
  %1817 = add nsw i64 %1816, %1773
  %1818 = inttoptr i64 %1817 to ptr
  tail call void @llvm.prefetch.p0(ptr %1818, i32 0, i32 3, i32 1)
  br i1 %1781, label %1819, label %1784
1819:
  %1820 = add nsw i64 %1817, %1782
  %1821 = inttoptr i64 %1820 to ptr
  tail call void @llvm.prefetch.p0(ptr %1821, i32 0, i32 3, i32 1)
  %1822 = add i64 %1783, %1817
  %1823 = inttoptr i64 %1822 to ptr
  tail call void @llvm.prefetch.p0(ptr %1823, i32 0, i32 3, i32 1)
  br label %1784
1824:
  store ptr null, ptr %4, align 8
  call fastcc void @1(ptr %4, ptr nonnull %0, i64 %37, i64 %40, i64 %1768)
  %1825 = sub nsw i64 %84, %613
  %1826 = load i64, ptr %75, align 8
  %1827 = add nsw i64 %1826, %614
  store i64 %1827, ptr %75, align 8
  %1828 = load i64, ptr %76, align 8
  %1829 = icmp eq i64 %1828, 0
  %1830 = select i1 %1829, i64 %617, i64 6
  %1831 = icmp eq i64 %1830, 0
  br i1 %1831, label %83, label %1867
1832:
  %1833 = phi i64 [ %1840, %1832 ], [ 0, %371 ]
  %1834 = shl nsw i64 %1833, 3
  %1835 = add nsw i64 %1834, %190
  %1836 = add nsw i64 %1834, %385
  %1837 = inttoptr i64 %1836 to ptr
  %1838 = inttoptr i64 %1835 to ptr
  %1839 = load <4 x i64>, ptr %1838, align 8
  store <4 x i64> %1839, ptr %1837, align 8
  %1840 = add nuw nsw i64 %1833, 4
  %1841 = add nuw nsw i64 %1833, 8
  %1842 = icmp sgt i64 %1841, %358
  br i1 %1842, label %1843, label %1832
1843:
  %1844 = and i64 %358, 2
  %1845 = icmp eq i64 %1844, 0
  br i1 %1845, label %1855, label %1846
1846:
  %1847 = phi i64 [ 0, %387 ], [ %1840, %1843 ]
  %1848 = shl nsw i64 %1847, 3
  %1849 = add nsw i64 %1848, %190
  %1850 = add nsw i64 %1848, %385
  %1851 = inttoptr i64 %1850 to ptr
  %1852 = inttoptr i64 %1849 to ptr
  %1853 = load <2 x i64>, ptr %1852, align 8
  store <2 x i64> %1853, ptr %1851, align 8
  %1854 = add nsw i64 %1847, 2
  br label %1855
1855:
  %1856 = phi i64 [ %1854, %1846 ], [ %1840, %1843 ], [ 0, %387 ]
  br i1 %364, label %1864, label %1857
1857:
  %1858 = shl i64 %1856, 3
  %1859 = add i64 %1858, %190
  %1860 = inttoptr i64 %1859 to ptr
  %1861 = load i64, ptr %1860, align 8
  %1862 = add i64 %1858, %385
  %1863 = inttoptr i64 %1862 to ptr
  store i64 %1861, ptr %1863, align 8
  br label %1864
1864:
  store i64 0, ptr %3, align 8
  call fastcc void @0(ptr %3, ptr nonnull %0, i64 %192, i64 %194)
  %1865 = load i64, ptr %3, align 8
  br label %421
1866:
  br i1 %31, label %452, label %591
1867:
  %1868 = phi i64 [ 2, %89 ], [ 2, %102 ], [ 2, %98 ], [ 2, %95 ], [ 2, %92 ], [ %1830, %1824 ], [ 1, %604 ], [ 1, %142 ], [ 3, %147 ], [ 1, %140 ], [ 5, %172 ]
  %1869 = phi i64 [ %84, %89 ], [ %84, %102 ], [ %84, %98 ], [ %84, %95 ], [ %84, %92 ], [ %1825, %1824 ], [ %84, %604 ], [ %84, %142 ], [ %84, %147 ], [ %84, %140 ], [ %84, %172 ]
  %1870 = phi i64 [ %85, %89 ], [ %85, %102 ], [ %85, %98 ], [ %85, %95 ], [ %85, %92 ], [ %616, %1824 ], [ %85, %604 ], [ %85, %142 ], [ %85, %147 ], [ %85, %140 ], [ %85, %172 ]
  store i64 %1870, ptr %41, align 8
  store i64 %1869, ptr %43, align 8
  ret i64 %1868
}
define i64 @predecessor(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = load i64, ptr %0, align 8
  %7 = getelementptr i8, ptr %0, i64 208
  %8 = load i64, ptr %7, align 8
  %9 = getelementptr i8, ptr %0, i64 216
  %10 = load i64, ptr %9, align 8
  %11 = icmp slt i64 %2, 1
  br i1 %11, label %111, label %12
12:
  %13 = getelementptr i8, ptr %0, i64 360
  %14 = getelementptr i8, ptr %0, i64 8
  %15 = getelementptr i8, ptr %0, i64 80
  %16 = shl nsw i64 %6, 3
  %17 = getelementptr i8, ptr %0, i64 296
  %18 = getelementptr i8, ptr %0, i64 304
  %19 = getelementptr i8, ptr %0, i64 32
  %20 = icmp sgt i64 %6, 3
  %21 = and i64 %6, 2
  %22 = icmp eq i64 %21, 0
  %23 = and i64 %6, 1
  %24 = icmp eq i64 %23, 0
  br label %97
25:
  %26 = icmp eq i64 %99, %2
  br i1 %26, label %111, label %97
27:
  %28 = load i64, ptr %14, align 8
  %29 = load i64, ptr %15, align 8
  %30 = mul nsw i64 %98, %16
  %31 = add nsw i64 %29, %30
  %32 = load i64, ptr %17, align 8
  %33 = load i64, ptr %18, align 8
  %34 = inttoptr i64 %28 to ptr
  %35 = tail call i64 %34(i64 %31, i64 %8, i64 %10, i64 %32, i64 %33)
  %36 = icmp sgt i64 %35, %10
  br i1 %36, label %37, label %39
37:
  %38 = getelementptr i8, ptr %0, i64 224
  store i64 %35, ptr %38, align 8
  br label %111
39:
  %40 = load i64, ptr %19, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %44, label %42
42:
  store i64 0, ptr %5, align 8
  call fastcc void @0(ptr %5, ptr nonnull %0, i64 %8, i64 %35)
  %43 = load i64, ptr %5, align 8
  br label %44
44:
  %45 = phi i64 [ %43, %42 ], [ %35, %39 ]
  %46 = tail call i64 @llvm.smax.i64(i64 %45, i64 0)
  br label %47
47:
  %48 = phi i64 [ 0, %44 ], [ %105, %108 ]
  %49 = icmp eq i64 %48, %46
  br i1 %49, label %25, label %104
50:
  %51 = phi i64 [ %63, %50 ], [ 0, %104 ]
  %52 = phi i64 [ %64, %50 ], [ 0, %104 ]
  %53 = shl nsw i64 %52, 3
  %54 = add nsw i64 %53, %107
  %55 = add nsw i64 %53, %3
  %56 = inttoptr i64 %54 to ptr
  %57 = load <4 x i64>, ptr %56, align 8
  %58 = inttoptr i64 %55 to ptr
  %59 = load <4 x i64>, ptr %58, align 8
  %60 = icmp ne <4 x i64> %57, %59
  %61 = bitcast <4 x i1> %60 to i4
  %62 = zext i4 %61 to i64
  %63 = or i64 %51, %62
  %64 = add nuw nsw i64 %52, 4
  %65 = add nuw nsw i64 %52, 8
  %66 = icmp sgt i64 %65, %6
  br i1 %66, label %67, label %50
67:
  %68 = phi i64 [ 0, %104 ], [ %63, %50 ]
  %69 = phi i64 [ 0, %104 ], [ %64, %50 ]
  br i1 %22, label %83, label %70
70:
  %71 = shl nsw i64 %69, 3
  %72 = add nsw i64 %71, %107
  %73 = add nsw i64 %71, %3
  %74 = inttoptr i64 %72 to ptr
  %75 = load <2 x i64>, ptr %74, align 8
  %76 = inttoptr i64 %73 to ptr
  %77 = load <2 x i64>, ptr %76, align 8
  %78 = icmp ne <2 x i64> %75, %77
  %79 = bitcast <2 x i1> %78 to i2
  %80 = zext i2 %79 to i64
  %81 = or i64 %68, %80
  %82 = add nsw i64 %69, 2
  br label %83
83:
  %84 = phi i64 [ %81, %70 ], [ %68, %67 ]
  %85 = phi i64 [ %82, %70 ], [ %69, %67 ]
  br i1 %24, label %108, label %86
86:
  %87 = shl i64 %85, 3
  %88 = add i64 %87, %107
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = add i64 %87, %3
  %92 = inttoptr i64 %91 to ptr
  %93 = load i64, ptr %92, align 8
  %94 = icmp ne i64 %90, %93
  %95 = zext i1 %94 to i64
  %96 = or i64 %84, %95
  br label %108
97:
  %98 = phi i64 [ 0, %12 ], [ %99, %25 ]
  %99 = add nuw nsw i64 %98, 1
  %100 = load i64, ptr %13, align 8
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = icmp eq i64 %102, 0
  br i1 %103, label %27, label %111
104:
  %105 = add nuw i64 %48, 1
  %106 = mul nsw i64 %48, %16
  %107 = add nsw i64 %106, %8
  br i1 %20, label %50, label %67
108:
  %109 = phi i64 [ %96, %86 ], [ %84, %83 ]
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %111, label %47
111:
  %112 = phi i64 [ -1, %4 ], [ -2, %37 ], [ %98, %108 ], [ -1, %97 ], [ -1, %25 ]
  ret i64 %112
}
define i64 @least_predecessor(ptr %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = load i64, ptr %0, align 8
  %8 = getelementptr i8, ptr %0, i64 208
  %9 = load i64, ptr %8, align 8
  %10 = sub i64 %3, %2
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %139, label %12
12:
  %13 = getelementptr i8, ptr %0, i64 80
  %14 = shl nsw i64 %7, 3
  %15 = tail call i64 @llvm.smax.i64(i64 %7, i64 0)
  %16 = getelementptr i8, ptr %0, i64 8
  %17 = getelementptr i8, ptr %0, i64 216
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = getelementptr i8, ptr %0, i64 304
  %20 = getelementptr i8, ptr %0, i64 32
  %21 = getelementptr i8, ptr %0, i64 40
  %22 = getelementptr i8, ptr %0, i64 360
  %23 = icmp sgt i64 %7, 3
  %24 = and i64 %7, 2
  %25 = icmp eq i64 %24, 0
  %26 = and i64 %7, 1
  %27 = icmp eq i64 %26, 0
  br label %120
28:
  %29 = phi i64 [ 0, %120 ], [ %34, %33 ]
  %30 = icmp eq i64 %29, %15
  br i1 %30, label %116, label %33
31:
  %32 = icmp ult i64 %38, %41
  br i1 %32, label %43, label %116
33:
  %34 = add nuw i64 %29, 1
  %35 = shl i64 %29, 3
  %36 = add i64 %35, %129
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %35, %122
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = icmp eq i64 %38, %41
  br i1 %42, label %28, label %31
43:
  %44 = load i64, ptr %16, align 8
  %45 = load i64, ptr %17, align 8
  %46 = load i64, ptr %18, align 8
  %47 = load i64, ptr %19, align 8
  %48 = inttoptr i64 %44 to ptr
  %49 = tail call i64 %48(i64 %129, i64 %9, i64 %45, i64 %46, i64 %47)
  %50 = load i64, ptr %17, align 8
  %51 = icmp sgt i64 %49, %50
  br i1 %51, label %52, label %54
52:
  %53 = getelementptr i8, ptr %0, i64 224
  store i64 %49, ptr %53, align 8
  br label %139
54:
  %55 = tail call i64 @llvm.smax.i64(i64 %49, i64 0)
  br label %56
56:
  %57 = phi i64 [ 0, %54 ], [ %131, %136 ]
  %58 = icmp eq i64 %57, %55
  br i1 %58, label %116, label %130
59:
  %60 = load i64, ptr %21, align 8
  %61 = inttoptr i64 %134 to ptr
  %62 = tail call i64 %61(i64 %133, i64 %133, i64 %60)
  br label %63
63:
  %64 = load i64, ptr %22, align 8
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %139
68:
  br i1 %23, label %69, label %86
69:
  %70 = phi i64 [ %82, %69 ], [ 0, %68 ]
  %71 = phi i64 [ %83, %69 ], [ 0, %68 ]
  %72 = shl nsw i64 %71, 3
  %73 = add nsw i64 %72, %133
  %74 = add nsw i64 %72, %4
  %75 = inttoptr i64 %73 to ptr
  %76 = load <4 x i64>, ptr %75, align 8
  %77 = inttoptr i64 %74 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = icmp ne <4 x i64> %76, %78
  %80 = bitcast <4 x i1> %79 to i4
  %81 = zext i4 %80 to i64
  %82 = or i64 %70, %81
  %83 = add nuw nsw i64 %71, 4
  %84 = add nuw nsw i64 %71, 8
  %85 = icmp sgt i64 %84, %7
  br i1 %85, label %86, label %69
86:
  %87 = phi i64 [ 0, %68 ], [ %82, %69 ]
  %88 = phi i64 [ 0, %68 ], [ %83, %69 ]
  br i1 %25, label %102, label %89
89:
  %90 = shl nsw i64 %88, 3
  %91 = add nsw i64 %90, %133
  %92 = add nsw i64 %90, %4
  %93 = inttoptr i64 %91 to ptr
  %94 = load <2 x i64>, ptr %93, align 8
  %95 = inttoptr i64 %92 to ptr
  %96 = load <2 x i64>, ptr %95, align 8
  %97 = icmp ne <2 x i64> %94, %96
  %98 = bitcast <2 x i1> %97 to i2
  %99 = zext i2 %98 to i64
  %100 = or i64 %87, %99
  %101 = add nsw i64 %88, 2
  br label %102
102:
  %103 = phi i64 [ %100, %89 ], [ %87, %86 ]
  %104 = phi i64 [ %101, %89 ], [ %88, %86 ]
  br i1 %27, label %136, label %105
105:
  %106 = shl i64 %104, 3
  %107 = add i64 %106, %133
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %106, %4
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp ne i64 %109, %112
  %114 = zext i1 %113 to i64
  %115 = or i64 %103, %114
  br label %136
116:
  %117 = phi i64 [ %122, %31 ], [ %129, %136 ], [ %122, %56 ], [ %122, %28 ]
  %118 = phi i64 [ %121, %31 ], [ %124, %136 ], [ %121, %56 ], [ %121, %28 ]
  %119 = icmp sgt i64 %123, 1
  br i1 %119, label %120, label %139
120:
  %121 = phi i64 [ -1, %12 ], [ %118, %116 ]
  %122 = phi i64 [ %5, %12 ], [ %117, %116 ]
  %123 = phi i64 [ %10, %12 ], [ %125, %116 ]
  %124 = phi i64 [ %2, %12 ], [ %126, %116 ]
  %125 = add nsw i64 %123, -1
  %126 = add i64 %124, 1
  %127 = load i64, ptr %13, align 8
  %128 = mul nsw i64 %124, %14
  %129 = add nsw i64 %127, %128
  br label %28
130:
  %131 = add nuw i64 %57, 1
  %132 = mul nsw i64 %57, %14
  %133 = add nsw i64 %132, %9
  %134 = load i64, ptr %20, align 8
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %63, label %59
136:
  %137 = phi i64 [ %115, %105 ], [ %103, %102 ]
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %116, label %56
139:
  %140 = phi i64 [ -1, %63 ], [ -2, %52 ], [ -1, %6 ], [ %118, %116 ]
  ret i64 %140
}
define i64 @absorb(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = alloca ptr, align 8
  %5 = load i64, ptr %0, align 8
  %6 = getelementptr i8, ptr %0, i64 240
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 104
  %9 = load i64, ptr %8, align 8
  %10 = shl nsw i64 %5, 3
  %11 = getelementptr i8, ptr %0, i64 112
  %12 = add i64 %2, 16
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = getelementptr i8, ptr %0, i64 232
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %0, i64 288
  %18 = load i64, ptr %17, align 8
  %19 = icmp slt i64 %18, %14
  br i1 %19, label %20, label %172
20:
  %21 = load i64, ptr %11, align 8
  %22 = getelementptr i8, ptr %0, i64 360
  %23 = getelementptr i8, ptr %0, i64 128
  %24 = getelementptr i8, ptr %0, i64 136
  %25 = inttoptr i64 %2 to ptr
  %26 = getelementptr i8, ptr %0, i64 392
  %27 = sub nsw i64 64, %21
  %28 = getelementptr i8, ptr %0, i64 80
  %29 = add i64 %2, 8
  %30 = inttoptr i64 %29 to ptr
  %31 = getelementptr i8, ptr %0, i64 152
  br label %32
32:
  %33 = phi i64 [ %18, %20 ], [ %167, %170 ]
  %34 = load i64, ptr %22, align 8
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp eq i64 %36, 0
  br i1 %37, label %38, label %181
38:
  %39 = load i64, ptr %23, align 8
  %40 = add nsw i64 %39, %16
  %41 = load i64, ptr %24, align 8
  %42 = icmp sgt i64 %40, %41
  br i1 %42, label %181, label %43
43:
  %44 = sub nsw i64 %14, %33
  %45 = tail call i64 @llvm.smin.i64(i64 %44, i64 %16)
  %46 = load i64, ptr %25, align 8
  %47 = mul nsw i64 %33, %10
  %48 = add nsw i64 %46, %47
  %49 = icmp sgt i64 %45, 0
  br i1 %49, label %173, label %161
50:
  %51 = phi i64 [ -7046029254386353131, %79 ], [ -7046029254386353131, %173 ], [ %108, %88 ]
  %52 = and i64 %178, 1
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %60, label %54
54:
  %55 = shl i64 %179, 3
  %56 = add i64 %55, %177
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = xor i64 %58, %51
  br label %60
60:
  %61 = phi i64 [ %59, %54 ], [ %51, %50 ]
  %62 = lshr i64 %61, 32
  %63 = xor i64 %62, %61
  %64 = mul i64 %63, -2960836687051489901
  %65 = lshr i64 %64, 32
  %66 = xor i64 %65, %64
  %67 = mul i64 %66, -2960836687051489901
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  %70 = or i64 %69, 4294967296
  %71 = shl i64 %174, 3
  %72 = add i64 %71, %7
  %73 = inttoptr i64 %72 to ptr
  store i64 %70, ptr %73, align 8
  %74 = lshr i64 %70, %27
  %75 = shl nsw i64 %74, 6
  %76 = add nsw i64 %75, %9
  %77 = inttoptr i64 %76 to ptr
  tail call void @llvm.prefetch.p0(ptr %77, i32 0, i32 3, i32 1)
  %78 = icmp eq i64 %45, %175
  br i1 %78, label %110, label %173
79:
  %80 = and i64 %179, -9223372036854775807
  %81 = icmp eq i64 %80, 1
  %82 = lshr i64 %179, 1
  %83 = zext i1 %81 to i64
  %84 = add nuw nsw i64 %82, %83
  %85 = icmp eq i64 %84, 0
  br i1 %85, label %50, label %86
86:
  %87 = add i64 %177, 8
  br label %88
88:
  %89 = phi i64 [ -7046029254386353131, %86 ], [ %108, %88 ]
  %90 = phi i64 [ 0, %86 ], [ %93, %88 ]
  %91 = phi i64 [ %84, %86 ], [ %92, %88 ]
  %92 = add nsw i64 %91, -1
  %93 = add nuw i64 %90, 2
  %94 = shl i64 %90, 3
  %95 = add i64 %94, %177
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = xor i64 %97, -2960836687051489901
  %99 = add i64 %87, %94
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = xor i64 %101, %89
  %103 = zext i64 %98 to i128
  %104 = zext i64 %102 to i128
  %105 = mul nuw i128 %104, %103
  %106 = lshr i128 %105, 64
  %107 = xor i128 %106, %105
  %108 = trunc i128 %107 to i64
  %109 = icmp samesign ugt i64 %91, 1
  br i1 %109, label %88, label %50
110:
  %111 = load i64, ptr %28, align 8
  %112 = load i64, ptr %8, align 8
  %113 = load i64, ptr %6, align 8
  %114 = load i64, ptr %0, align 8
  %115 = shl nsw i64 %114, 3
  %116 = load i64, ptr %11, align 8
  %117 = sub nsw i64 64, %116
  %118 = icmp sgt i64 %114, 2
  %119 = lshr exact i64 %115, 1
  %120 = add i64 %115, -8
  br label %123
121:
  %122 = icmp eq i64 %125, %45
  br i1 %122, label %159, label %123
123:
  %124 = phi i64 [ 0, %110 ], [ %125, %121 ]
  %125 = add nuw nsw i64 %124, 1
  %126 = shl i64 %124, 3
  %127 = add i64 %126, %113
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = lshr i64 %129, %117
  %131 = shl nsw i64 %130, 6
  %132 = add nsw i64 %131, %112
  %133 = inttoptr i64 %132 to ptr
  %134 = load <8 x i64>, ptr %133, align 64
  %135 = insertelement <8 x i64> poison, i64 %129, i64 0
  %136 = shufflevector <8 x i64> %135, <8 x i64> poison, <8 x i32> zeroinitializer
  %137 = xor <8 x i64> %136, %134
  %138 = icmp ult <8 x i64> %137, splat (i64 4294967296)
  %139 = bitcast <8 x i1> %138 to i8
  %140 = zext i8 %139 to i64
  %141 = tail call i64 @llvm.cttz.i64(i64 %140, i1 false)
  %142 = shl nuw nsw i64 %141, 3
  %143 = and i64 %142, 56
  %144 = add i64 %143, %132
  %145 = inttoptr i64 %144 to ptr
  %146 = load i64, ptr %145, align 8
  %147 = and i64 %146, 4294967295
  %148 = add nsw i64 %147, -1
  %149 = mul nsw i64 %148, %115
  %150 = icmp eq i8 %139, 0
  %151 = select i1 %150, i64 0, i64 %149
  %152 = add nsw i64 %151, %111
  %153 = inttoptr i64 %152 to ptr
  tail call void @llvm.prefetch.p0(ptr %153, i32 0, i32 3, i32 1)
  br i1 %118, label %154, label %121
154:
  %155 = add nsw i64 %152, %119
  %156 = inttoptr i64 %155 to ptr
  tail call void @llvm.prefetch.p0(ptr %156, i32 0, i32 3, i32 1)
  %157 = add i64 %120, %152
  %158 = inttoptr i64 %157 to ptr
  tail call void @llvm.prefetch.p0(ptr %158, i32 0, i32 3, i32 1)
  br label %121
159:
  %160 = load i64, ptr %17, align 8
  br label %161
161:
  %162 = phi i64 [ %160, %159 ], [ %33, %43 ]
  %163 = load i64, ptr %30, align 8
  %164 = shl nsw i64 %162, 2
  %165 = add nsw i64 %164, %163
  call fastcc void @1(ptr %4, ptr nonnull %0, i64 %48, i64 %165, i64 %45)
  %166 = load i64, ptr %17, align 8
  %167 = add nsw i64 %166, %45
  store i64 %167, ptr %17, align 8
  %168 = load i64, ptr %31, align 8
  %169 = icmp eq i64 %168, 0
  br i1 %169, label %170, label %181
170:
  %171 = icmp slt i64 %167, %14
  br i1 %171, label %32, label %172
172:
  store i64 0, ptr %13, align 8
  store i64 0, ptr %17, align 8
  br label %181
173:
  %174 = phi i64 [ %175, %60 ], [ 0, %43 ]
  %175 = add nuw nsw i64 %174, 1
  %176 = mul nsw i64 %174, %10
  %177 = add nsw i64 %176, %48
  %178 = load i64, ptr %26, align 8
  %179 = add nsw i64 %178, -1
  %180 = icmp slt i64 %178, 2
  br i1 %180, label %50, label %79
181:
  %182 = phi i64 [ 0, %172 ], [ 6, %161 ], [ 1, %32 ], [ 3, %38 ]
  ret i64 %182
}
define i64 @deal(ptr readonly %0, i64 %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6) nounwind {
  %8 = load i64, ptr %0, align 8
  %9 = sub i64 %3, %2
  %10 = icmp slt i64 %9, 1
  br i1 %10, label %159, label %11
11:
  %12 = getelementptr i8, ptr %0, i64 80
  %13 = shl nsw i64 %8, 3
  %14 = add nsw i64 %8, -1
  %15 = icmp slt i64 %8, 2
  %16 = and i64 %14, -9223372036854775807
  %17 = icmp eq i64 %16, 1
  %18 = lshr i64 %14, 1
  %19 = zext i1 %17 to i64
  %20 = add nuw nsw i64 %18, %19
  %21 = and i64 %8, 1
  %22 = icmp eq i64 %21, 0
  %23 = shl i64 %14, 3
  %24 = getelementptr i8, ptr %0, i64 272
  %25 = getelementptr i8, ptr %0, i64 280
  %26 = getelementptr i8, ptr %0, i64 96
  %27 = icmp sgt i64 %8, 3
  %28 = and i64 %8, 2
  %29 = icmp eq i64 %28, 0
  %30 = icmp eq i64 %20, 0
  %31 = select i1 %15, i1 true, i1 %30
  br label %32
32:
  %33 = phi i64 [ %9, %11 ], [ %35, %138 ]
  %34 = phi i64 [ %2, %11 ], [ %36, %138 ]
  %35 = add nsw i64 %33, -1
  %36 = add i64 %34, 1
  %37 = load i64, ptr %12, align 8
  %38 = mul nsw i64 %34, %13
  %39 = add nsw i64 %37, %38
  br i1 %31, label %40, label %68
40:
  %41 = phi i64 [ -7046029254386353131, %32 ], [ %90, %70 ]
  br i1 %22, label %47, label %42
42:
  %43 = add i64 %39, %23
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = xor i64 %45, %41
  br label %47
47:
  %48 = phi i64 [ %46, %42 ], [ %41, %40 ]
  %49 = lshr i64 %48, 32
  %50 = xor i64 %49, %48
  %51 = mul i64 %50, -2960836687051489901
  %52 = lshr i64 %51, 32
  %53 = xor i64 %52, %51
  %54 = mul i64 %53, -2960836687051489901
  %55 = lshr i64 %54, 32
  %56 = and i64 %54, 4294967295
  %57 = xor i64 %56, %55
  %58 = mul i64 %57, %5
  %59 = lshr i64 %58, 32
  %60 = load i64, ptr %24, align 8
  %61 = mul nuw nsw i64 %59, 24
  %62 = add nsw i64 %61, %60
  %63 = add i64 %62, 16
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = load i64, ptr %25, align 8
  %67 = icmp eq i64 %65, %66
  br i1 %67, label %159, label %92
68:
  %69 = add i64 %39, 8
  br label %70
70:
  %71 = phi i64 [ -7046029254386353131, %68 ], [ %90, %70 ]
  %72 = phi i64 [ %20, %68 ], [ %74, %70 ]
  %73 = phi i64 [ 0, %68 ], [ %75, %70 ]
  %74 = add nsw i64 %72, -1
  %75 = add nuw i64 %73, 2
  %76 = shl i64 %73, 3
  %77 = add i64 %76, %39
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = xor i64 %79, -2960836687051489901
  %81 = add i64 %69, %76
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = xor i64 %83, %71
  %85 = zext i64 %80 to i128
  %86 = zext i64 %84 to i128
  %87 = mul nuw i128 %86, %85
  %88 = lshr i128 %87, 64
  %89 = xor i128 %88, %87
  %90 = trunc i128 %89 to i64
  %91 = icmp sgt i64 %72, 1
  br i1 %91, label %70, label %40
92:
  %93 = load i64, ptr %26, align 8
  %94 = shl i64 %34, 2
  %95 = add i64 %93, %94
  %96 = inttoptr i64 %95 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = zext i32 %97 to i64
  %99 = inttoptr i64 %62 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = mul nsw i64 %65, %13
  %102 = add nsw i64 %100, %101
  br i1 %27, label %103, label %114
103:
  %104 = phi i64 [ %111, %103 ], [ 0, %92 ]
  %105 = shl nsw i64 %104, 3
  %106 = add nsw i64 %105, %39
  %107 = add nsw i64 %105, %102
  %108 = inttoptr i64 %107 to ptr
  %109 = inttoptr i64 %106 to ptr
  %110 = load <4 x i64>, ptr %109, align 8
  store <4 x i64> %110, ptr %108, align 8
  %111 = add nuw nsw i64 %104, 4
  %112 = add nuw nsw i64 %104, 8
  %113 = icmp sgt i64 %112, %8
  br i1 %113, label %114, label %103
114:
  %115 = phi i64 [ 0, %92 ], [ %111, %103 ]
  br i1 %29, label %124, label %116
116:
  %117 = shl nsw i64 %115, 3
  %118 = add nsw i64 %117, %39
  %119 = add nsw i64 %117, %102
  %120 = inttoptr i64 %119 to ptr
  %121 = inttoptr i64 %118 to ptr
  %122 = load <2 x i64>, ptr %121, align 8
  store <2 x i64> %122, ptr %120, align 8
  %123 = add nsw i64 %115, 2
  br label %124
124:
  %125 = phi i64 [ %123, %116 ], [ %115, %114 ]
  br i1 %22, label %154, label %126
126:
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %39
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = add i64 %127, %102
  %132 = inttoptr i64 %131 to ptr
  store i64 %130, ptr %132, align 8
  br label %154
133:
  %134 = shl nuw nsw i64 %98, 2
  %135 = add i64 %134, %6
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  br label %138
138:
  %139 = phi i32 [ %137, %133 ], [ -1, %154 ]
  %140 = shl i64 %65, 2
  %141 = add i64 %157, %140
  %142 = inttoptr i64 %141 to ptr
  store i32 %139, ptr %142, align 4
  %143 = add nsw i64 %65, 1
  store i64 %143, ptr %64, align 8
  %144 = getelementptr i64, ptr %4, i64 %59
  %145 = load i64, ptr %144, align 8
  %146 = mul nsw i64 %145, %5
  %147 = add nsw i64 %146, %59
  %148 = trunc i64 %147 to i32
  %149 = add i64 %94, %6
  %150 = inttoptr i64 %149 to ptr
  store i32 %148, ptr %150, align 4
  %151 = load i64, ptr %144, align 8
  %152 = add nsw i64 %151, 1
  store i64 %152, ptr %144, align 8
  %153 = icmp samesign ugt i64 %33, 1
  br i1 %153, label %32, label %159
154:
  %155 = add i64 %62, 8
  %156 = inttoptr i64 %155 to ptr
  %157 = load i64, ptr %156, align 8
  %158 = icmp eq i32 %97, -1
  br i1 %158, label %138, label %133
159:
  %160 = phi i64 [ %3, %7 ], [ %34, %47 ], [ %3, %138 ]
  ret i64 %160
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i8 @llvm.cttz.i8(i8, i1 immarg)
