; made from f1d5da2dc4cbca363a63a8044ec8641c57d9cae4ff2357bbef738547752e36b0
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
  %9 = getelementptr i8, ptr %1, i64 80
  %10 = load i64, ptr %9, align 8
  %11 = getelementptr i8, ptr %1, i64 104
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %1, i64 240
  %14 = load i64, ptr %13, align 8
  %15 = getelementptr i8, ptr %1, i64 144
  %16 = load i64, ptr %15, align 8
  %17 = getelementptr i8, ptr %1, i64 112
  %18 = load i64, ptr %17, align 8
  switch i64 %8, label %334 [
    i64 1, label %19
    i64 2, label %118
    i64 3, label %220
  ]
19:
  %20 = shl i64 64, %18
  %21 = add nsw i64 %20, -1
  %22 = getelementptr i8, ptr %1, i64 120
  %23 = load i64, ptr %22, align 8
  %24 = icmp slt i64 %4, 1
  br i1 %24, label %96, label %25
25:
  %26 = sub nsw i64 64, %18
  %27 = add i64 %10, -8
  %28 = getelementptr i8, ptr %1, i64 96
  %29 = getelementptr i8, ptr %1, i64 152
  br label %103
30:
  %31 = phi i64 [ 0, %103 ], [ %70, %67 ]
  %32 = phi i64 [ %114, %103 ], [ %69, %67 ]
  %33 = add nsw i64 %32, %12
  %34 = inttoptr i64 %33 to ptr
  %35 = load <8 x i64>, ptr %34, align 64
  %36 = xor <8 x i64> %35, %116
  %37 = icmp ult <8 x i64> %36, splat (i64 4294967296)
  %38 = bitcast <8 x i1> %37 to i8
  %39 = icmp eq i8 %38, 0
  br i1 %39, label %63, label %40
40:
  %41 = zext i8 %38 to i64
  %42 = load i64, ptr %117, align 8
  br label %43
43:
  %44 = phi i64 [ %41, %40 ], [ %57, %43 ]
  %45 = tail call i64 @llvm.cttz.i64(i64 %44, i1 false)
  %46 = shl nuw nsw i64 %45, 3
  %47 = add i64 %46, %33
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = shl i64 %49, 3
  %51 = and i64 %50, 34359738360
  %52 = add i64 %27, %51
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = icmp eq i64 %54, %42
  %56 = add nsw i64 %44, -1
  %57 = and i64 %56, %44
  %58 = icmp eq i64 %57, 0
  %59 = select i1 %58, i1 true, i1 %55
  br i1 %59, label %60, label %43
60:
  %61 = xor i1 %58, true
  %62 = select i1 %61, i1 true, i1 %55
  br i1 %62, label %99, label %63
63:
  %64 = icmp eq <8 x i64> %35, zeroinitializer
  %65 = bitcast <8 x i1> %64 to i8
  %66 = icmp eq i8 %65, 0
  br i1 %66, label %67, label %71
67:
  %68 = add nsw i64 %32, 64
  %69 = and i64 %68, %21
  %70 = add nuw nsw i64 %31, 1
  br label %30
71:
  %72 = icmp eq i64 %105, %16
  br i1 %72, label %73, label %74
73:
  store i64 1, ptr %29, align 8
  br label %99
74:
  %75 = shl nsw i64 %105, 3
  %76 = add nsw i64 %75, %10
  %77 = load i64, ptr %117, align 8
  %78 = inttoptr i64 %76 to ptr
  store i64 %77, ptr %78, align 8
  %79 = load i64, ptr %28, align 8
  %80 = shl i64 %106, 2
  %81 = add i64 %80, %3
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = shl i64 %105, 2
  %85 = add i64 %79, %84
  %86 = inttoptr i64 %85 to ptr
  store i32 %83, ptr %86, align 4
  %87 = add nsw i64 %105, 1
  %88 = tail call i8 @llvm.cttz.i8(i8 %65, i1 true)
  %89 = and i64 %111, -4294967296
  %90 = or i64 %89, %87
  %91 = shl nuw nsw i8 %88, 3
  %92 = zext nneg i8 %91 to i64
  %93 = add i64 %33, %92
  %94 = inttoptr i64 %93 to ptr
  store i64 %90, ptr %94, align 8
  %95 = tail call i64 @llvm.smax.i64(i64 %31, i64 %104)
  br label %99
96:
  %97 = phi i64 [ %7, %19 ], [ %100, %99 ]
  %98 = phi i64 [ %23, %19 ], [ %101, %99 ]
  store i64 %97, ptr %6, align 8
  store i64 %98, ptr %22, align 8
  br label %514
99:
  %100 = phi i64 [ %87, %74 ], [ %16, %73 ], [ %105, %60 ]
  %101 = phi i64 [ %95, %74 ], [ %104, %73 ], [ %104, %60 ]
  %102 = icmp eq i64 %107, %4
  br i1 %102, label %96, label %103
103:
  %104 = phi i64 [ %23, %25 ], [ %101, %99 ]
  %105 = phi i64 [ %7, %25 ], [ %100, %99 ]
  %106 = phi i64 [ 0, %25 ], [ %107, %99 ]
  %107 = add nuw nsw i64 %106, 1
  %108 = shl i64 %106, 3
  %109 = add i64 %108, %14
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add nsw i64 %108, %2
  %113 = lshr i64 %111, %26
  %114 = shl nsw i64 %113, 6
  %115 = insertelement <8 x i64> poison, i64 %111, i64 0
  %116 = shufflevector <8 x i64> %115, <8 x i64> poison, <8 x i32> zeroinitializer
  %117 = inttoptr i64 %112 to ptr
  br label %30
118:
  %119 = shl i64 64, %18
  %120 = add nsw i64 %119, -1
  %121 = getelementptr i8, ptr %1, i64 120
  %122 = load i64, ptr %121, align 8
  %123 = icmp slt i64 %4, 1
  br i1 %123, label %197, label %124
124:
  %125 = sub nsw i64 64, %18
  %126 = add i64 %10, -16
  %127 = getelementptr i8, ptr %1, i64 96
  %128 = getelementptr i8, ptr %1, i64 152
  br label %204
129:
  %130 = phi i64 [ 0, %204 ], [ %171, %168 ]
  %131 = phi i64 [ %216, %204 ], [ %170, %168 ]
  %132 = add nsw i64 %131, %12
  %133 = inttoptr i64 %132 to ptr
  %134 = load <8 x i64>, ptr %133, align 64
  %135 = xor <8 x i64> %134, %218
  %136 = icmp ult <8 x i64> %135, splat (i64 4294967296)
  %137 = bitcast <8 x i1> %136 to i8
  %138 = icmp eq i8 %137, 0
  br i1 %138, label %164, label %139
139:
  %140 = zext i8 %137 to i64
  %141 = load <2 x i64>, ptr %219, align 8
  br label %142
142:
  %143 = phi i64 [ %140, %139 ], [ %158, %142 ]
  %144 = tail call i64 @llvm.cttz.i64(i64 %143, i1 false)
  %145 = shl nuw nsw i64 %144, 3
  %146 = add i64 %145, %132
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = shl i64 %148, 4
  %150 = and i64 %149, 68719476720
  %151 = add i64 %126, %150
  %152 = inttoptr i64 %151 to ptr
  %153 = load <2 x i64>, ptr %152, align 8
  %154 = icmp ne <2 x i64> %153, %141
  %155 = bitcast <2 x i1> %154 to i2
  %156 = icmp eq i2 %155, 0
  %157 = add nsw i64 %143, -1
  %158 = and i64 %157, %143
  %159 = icmp eq i64 %158, 0
  %160 = select i1 %159, i1 true, i1 %156
  br i1 %160, label %161, label %142
161:
  %162 = xor i1 %159, true
  %163 = select i1 %162, i1 true, i1 %156
  br i1 %163, label %200, label %164
164:
  %165 = icmp eq <8 x i64> %134, zeroinitializer
  %166 = bitcast <8 x i1> %165 to i8
  %167 = icmp eq i8 %166, 0
  br i1 %167, label %168, label %172
168:
  %169 = add nsw i64 %131, 64
  %170 = and i64 %169, %120
  %171 = add nuw nsw i64 %130, 1
  br label %129
172:
  %173 = icmp eq i64 %206, %16
  br i1 %173, label %174, label %175
174:
  store i64 1, ptr %128, align 8
  br label %200
175:
  %176 = shl nsw i64 %206, 4
  %177 = add nsw i64 %176, %10
  %178 = inttoptr i64 %177 to ptr
  %179 = load <2 x i64>, ptr %219, align 8
  store <2 x i64> %179, ptr %178, align 8
  %180 = load i64, ptr %127, align 8
  %181 = shl i64 %207, 2
  %182 = add i64 %181, %3
  %183 = inttoptr i64 %182 to ptr
  %184 = load i32, ptr %183, align 4
  %185 = shl i64 %206, 2
  %186 = add i64 %180, %185
  %187 = inttoptr i64 %186 to ptr
  store i32 %184, ptr %187, align 4
  %188 = add nsw i64 %206, 1
  %189 = tail call i8 @llvm.cttz.i8(i8 %166, i1 true)
  %190 = and i64 %212, -4294967296
  %191 = or i64 %190, %188
  %192 = shl nuw nsw i8 %189, 3
  %193 = zext nneg i8 %192 to i64
  %194 = add i64 %132, %193
  %195 = inttoptr i64 %194 to ptr
  store i64 %191, ptr %195, align 8
  %196 = tail call i64 @llvm.smax.i64(i64 %130, i64 %205)
  br label %200
197:
  %198 = phi i64 [ %7, %118 ], [ %201, %200 ]
  %199 = phi i64 [ %122, %118 ], [ %202, %200 ]
  store i64 %198, ptr %6, align 8
  store i64 %199, ptr %121, align 8
  br label %514
200:
  %201 = phi i64 [ %188, %175 ], [ %16, %174 ], [ %206, %161 ]
  %202 = phi i64 [ %196, %175 ], [ %205, %174 ], [ %205, %161 ]
  %203 = icmp eq i64 %208, %4
  br i1 %203, label %197, label %204
204:
  %205 = phi i64 [ %122, %124 ], [ %202, %200 ]
  %206 = phi i64 [ %7, %124 ], [ %201, %200 ]
  %207 = phi i64 [ 0, %124 ], [ %208, %200 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = add i64 %209, %14
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = shl nsw i64 %207, 4
  %214 = add nsw i64 %213, %2
  %215 = lshr i64 %212, %125
  %216 = shl nsw i64 %215, 6
  %217 = insertelement <8 x i64> poison, i64 %212, i64 0
  %218 = shufflevector <8 x i64> %217, <8 x i64> poison, <8 x i32> zeroinitializer
  %219 = inttoptr i64 %214 to ptr
  br label %129
220:
  %221 = shl i64 64, %18
  %222 = add nsw i64 %221, -1
  %223 = getelementptr i8, ptr %1, i64 120
  %224 = load i64, ptr %223, align 8
  %225 = icmp slt i64 %4, 1
  br i1 %225, label %309, label %226
226:
  %227 = sub nsw i64 64, %18
  %228 = add i64 %10, -24
  %229 = getelementptr i8, ptr %1, i64 96
  %230 = getelementptr i8, ptr %1, i64 152
  br label %316
231:
  %232 = phi i64 [ 0, %316 ], [ %280, %277 ]
  %233 = phi i64 [ %328, %316 ], [ %279, %277 ]
  %234 = add nsw i64 %233, %12
  %235 = inttoptr i64 %234 to ptr
  %236 = load <8 x i64>, ptr %235, align 64
  %237 = xor <8 x i64> %236, %330
  %238 = icmp ult <8 x i64> %237, splat (i64 4294967296)
  %239 = bitcast <8 x i1> %238 to i8
  %240 = icmp eq i8 %239, 0
  br i1 %240, label %273, label %241
241:
  %242 = zext i8 %239 to i64
  %243 = load <2 x i64>, ptr %331, align 8
  %244 = load i64, ptr %333, align 8
  br label %245
245:
  %246 = phi i64 [ %242, %241 ], [ %267, %245 ]
  %247 = tail call i64 @llvm.cttz.i64(i64 %246, i1 false)
  %248 = shl nuw nsw i64 %247, 3
  %249 = add i64 %248, %234
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = and i64 %251, 4294967295
  %253 = mul nuw nsw i64 %252, 24
  %254 = add i64 %228, %253
  %255 = inttoptr i64 %254 to ptr
  %256 = load <2 x i64>, ptr %255, align 8
  %257 = icmp ne <2 x i64> %256, %243
  %258 = bitcast <2 x i1> %257 to i2
  %259 = add i64 %254, 16
  %260 = inttoptr i64 %259 to ptr
  %261 = load i64, ptr %260, align 8
  %262 = icmp ne i64 %261, %244
  %263 = zext i1 %262 to i2
  %264 = or i2 %263, %258
  %265 = icmp eq i2 %264, 0
  %266 = add nsw i64 %246, -1
  %267 = and i64 %266, %246
  %268 = icmp eq i64 %267, 0
  %269 = select i1 %268, i1 true, i1 %265
  br i1 %269, label %270, label %245
270:
  %271 = xor i1 %268, true
  %272 = select i1 %271, i1 true, i1 %265
  br i1 %272, label %312, label %273
273:
  %274 = icmp eq <8 x i64> %236, zeroinitializer
  %275 = bitcast <8 x i1> %274 to i8
  %276 = icmp eq i8 %275, 0
  br i1 %276, label %277, label %281
277:
  %278 = add nsw i64 %233, 64
  %279 = and i64 %278, %222
  %280 = add nuw nsw i64 %232, 1
  br label %231
281:
  %282 = icmp eq i64 %318, %16
  br i1 %282, label %283, label %284
283:
  store i64 1, ptr %230, align 8
  br label %312
284:
  %285 = mul nsw i64 %318, 24
  %286 = add nsw i64 %285, %10
  %287 = inttoptr i64 %286 to ptr
  %288 = load <2 x i64>, ptr %331, align 8
  store <2 x i64> %288, ptr %287, align 8
  %289 = load i64, ptr %333, align 8
  %290 = add i64 %286, 16
  %291 = inttoptr i64 %290 to ptr
  store i64 %289, ptr %291, align 8
  %292 = load i64, ptr %229, align 8
  %293 = shl i64 %319, 2
  %294 = add i64 %293, %3
  %295 = inttoptr i64 %294 to ptr
  %296 = load i32, ptr %295, align 4
  %297 = shl i64 %318, 2
  %298 = add i64 %292, %297
  %299 = inttoptr i64 %298 to ptr
  store i32 %296, ptr %299, align 4
  %300 = add nsw i64 %318, 1
  %301 = tail call i8 @llvm.cttz.i8(i8 %275, i1 true)
  %302 = and i64 %324, -4294967296
  %303 = or i64 %302, %300
  %304 = shl nuw nsw i8 %301, 3
  %305 = zext nneg i8 %304 to i64
  %306 = add i64 %234, %305
  %307 = inttoptr i64 %306 to ptr
  store i64 %303, ptr %307, align 8
  %308 = tail call i64 @llvm.smax.i64(i64 %232, i64 %317)
  br label %312
309:
  %310 = phi i64 [ %7, %220 ], [ %313, %312 ]
  %311 = phi i64 [ %224, %220 ], [ %314, %312 ]
  store i64 %310, ptr %6, align 8
  store i64 %311, ptr %223, align 8
  br label %514
312:
  %313 = phi i64 [ %300, %284 ], [ %16, %283 ], [ %318, %270 ]
  %314 = phi i64 [ %308, %284 ], [ %317, %283 ], [ %317, %270 ]
  %315 = icmp eq i64 %320, %4
  br i1 %315, label %309, label %316
316:
  %317 = phi i64 [ %224, %226 ], [ %314, %312 ]
  %318 = phi i64 [ %7, %226 ], [ %313, %312 ]
  %319 = phi i64 [ 0, %226 ], [ %320, %312 ]
  %320 = add nuw nsw i64 %319, 1
  %321 = shl i64 %319, 3
  %322 = add i64 %321, %14
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = mul nuw nsw i64 %319, 24
  %326 = add nsw i64 %325, %2
  %327 = lshr i64 %324, %227
  %328 = shl nsw i64 %327, 6
  %329 = insertelement <8 x i64> poison, i64 %324, i64 0
  %330 = shufflevector <8 x i64> %329, <8 x i64> poison, <8 x i32> zeroinitializer
  %331 = inttoptr i64 %326 to ptr
  %332 = add i64 %326, 16
  %333 = inttoptr i64 %332 to ptr
  br label %231
334:
  %335 = shl nsw i64 %8, 3
  %336 = shl i64 64, %18
  %337 = add nsw i64 %336, -1
  %338 = getelementptr i8, ptr %1, i64 120
  %339 = load i64, ptr %338, align 8
  %340 = icmp slt i64 %4, 1
  br i1 %340, label %492, label %341
341:
  %342 = sub nsw i64 64, %18
  %343 = icmp sgt i64 %8, 3
  %344 = and i64 %8, 2
  %345 = icmp eq i64 %344, 0
  %346 = and i64 %8, 1
  %347 = icmp eq i64 %346, 0
  %348 = getelementptr i8, ptr %1, i64 96
  %349 = getelementptr i8, ptr %1, i64 152
  br label %499
350:
  %351 = phi i64 [ %511, %499 ], [ %436, %434 ]
  %352 = phi i64 [ 0, %499 ], [ %437, %434 ]
  %353 = add nsw i64 %351, %12
  %354 = inttoptr i64 %353 to ptr
  %355 = load <8 x i64>, ptr %354, align 64
  %356 = xor <8 x i64> %355, %513
  %357 = icmp ult <8 x i64> %356, splat (i64 4294967296)
  %358 = bitcast <8 x i1> %357 to i8
  %359 = icmp eq i8 %358, 0
  br i1 %359, label %430, label %360
360:
  %361 = zext i8 %358 to i64
  br label %362
362:
  %363 = phi i64 [ %361, %360 ], [ %424, %420 ]
  %364 = tail call i64 @llvm.cttz.i64(i64 %363, i1 false)
  %365 = shl nuw nsw i64 %364, 3
  %366 = add i64 %365, %353
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = and i64 %368, 4294967295
  %370 = add nsw i64 %369, -1
  %371 = mul nsw i64 %370, %335
  %372 = add nsw i64 %371, %10
  br i1 %343, label %373, label %390
373:
  %374 = phi i64 [ %386, %373 ], [ 0, %362 ]
  %375 = phi i64 [ %387, %373 ], [ 0, %362 ]
  %376 = shl nsw i64 %375, 3
  %377 = add nsw i64 %376, %372
  %378 = add nsw i64 %376, %509
  %379 = inttoptr i64 %377 to ptr
  %380 = load <4 x i64>, ptr %379, align 8
  %381 = inttoptr i64 %378 to ptr
  %382 = load <4 x i64>, ptr %381, align 8
  %383 = icmp ne <4 x i64> %380, %382
  %384 = bitcast <4 x i1> %383 to i4
  %385 = zext i4 %384 to i64
  %386 = or i64 %374, %385
  %387 = add nuw nsw i64 %375, 4
  %388 = add nuw nsw i64 %375, 8
  %389 = icmp sgt i64 %388, %8
  br i1 %389, label %390, label %373
390:
  %391 = phi i64 [ 0, %362 ], [ %386, %373 ]
  %392 = phi i64 [ 0, %362 ], [ %387, %373 ]
  br i1 %345, label %406, label %393
393:
  %394 = shl nsw i64 %392, 3
  %395 = add nsw i64 %394, %372
  %396 = add nsw i64 %394, %509
  %397 = inttoptr i64 %395 to ptr
  %398 = load <2 x i64>, ptr %397, align 8
  %399 = inttoptr i64 %396 to ptr
  %400 = load <2 x i64>, ptr %399, align 8
  %401 = icmp ne <2 x i64> %398, %400
  %402 = bitcast <2 x i1> %401 to i2
  %403 = zext i2 %402 to i64
  %404 = or i64 %391, %403
  %405 = add nsw i64 %392, 2
  br label %406
406:
  %407 = phi i64 [ %404, %393 ], [ %391, %390 ]
  %408 = phi i64 [ %405, %393 ], [ %392, %390 ]
  br i1 %347, label %420, label %409
409:
  %410 = shl i64 %408, 3
  %411 = add i64 %410, %372
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = add i64 %410, %509
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = icmp ne i64 %413, %416
  %418 = zext i1 %417 to i64
  %419 = or i64 %407, %418
  br label %420
420:
  %421 = phi i64 [ %419, %409 ], [ %407, %406 ]
  %422 = icmp eq i64 %421, 0
  %423 = add nsw i64 %363, -1
  %424 = and i64 %423, %363
  %425 = icmp eq i64 %424, 0
  %426 = select i1 %425, i1 true, i1 %422
  br i1 %426, label %427, label %362
427:
  %428 = xor i1 %425, true
  %429 = select i1 %428, i1 true, i1 %422
  br i1 %429, label %495, label %430
430:
  %431 = icmp eq <8 x i64> %355, zeroinitializer
  %432 = bitcast <8 x i1> %431 to i8
  %433 = icmp eq i8 %432, 0
  br i1 %433, label %434, label %438
434:
  %435 = add nsw i64 %351, 64
  %436 = and i64 %435, %337
  %437 = add nuw nsw i64 %352, 1
  br label %350
438:
  %439 = icmp eq i64 %500, %16
  br i1 %439, label %440, label %441
440:
  store i64 1, ptr %349, align 8
  br label %495
441:
  %442 = mul nsw i64 %500, %335
  %443 = add nsw i64 %442, %10
  br i1 %343, label %444, label %455
444:
  %445 = phi i64 [ %452, %444 ], [ 0, %441 ]
  %446 = shl nsw i64 %445, 3
  %447 = add nsw i64 %446, %509
  %448 = add nsw i64 %446, %443
  %449 = inttoptr i64 %448 to ptr
  %450 = inttoptr i64 %447 to ptr
  %451 = load <4 x i64>, ptr %450, align 8
  store <4 x i64> %451, ptr %449, align 8
  %452 = add nuw nsw i64 %445, 4
  %453 = add nuw nsw i64 %445, 8
  %454 = icmp sgt i64 %453, %8
  br i1 %454, label %455, label %444
455:
  %456 = phi i64 [ 0, %441 ], [ %452, %444 ]
  br i1 %345, label %465, label %457
457:
  %458 = shl nsw i64 %456, 3
  %459 = add nsw i64 %458, %509
  %460 = add nsw i64 %458, %443
  %461 = inttoptr i64 %460 to ptr
  %462 = inttoptr i64 %459 to ptr
  %463 = load <2 x i64>, ptr %462, align 8
  store <2 x i64> %463, ptr %461, align 8
  %464 = add nsw i64 %456, 2
  br label %465
465:
  %466 = phi i64 [ %464, %457 ], [ %456, %455 ]
  br i1 %347, label %474, label %467
467:
  %468 = shl i64 %466, 3
  %469 = add i64 %468, %509
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = add i64 %468, %443
  %473 = inttoptr i64 %472 to ptr
  store i64 %471, ptr %473, align 8
  br label %474
474:
  %475 = load i64, ptr %348, align 8
  %476 = shl i64 %502, 2
  %477 = add i64 %476, %3
  %478 = inttoptr i64 %477 to ptr
  %479 = load i32, ptr %478, align 4
  %480 = shl i64 %500, 2
  %481 = add i64 %475, %480
  %482 = inttoptr i64 %481 to ptr
  store i32 %479, ptr %482, align 4
  %483 = add nsw i64 %500, 1
  %484 = tail call i8 @llvm.cttz.i8(i8 %432, i1 true)
  %485 = and i64 %507, -4294967296
  %486 = or i64 %485, %483
  %487 = shl nuw nsw i8 %484, 3
  %488 = zext nneg i8 %487 to i64
  %489 = add i64 %353, %488
  %490 = inttoptr i64 %489 to ptr
  store i64 %486, ptr %490, align 8
  %491 = tail call i64 @llvm.smax.i64(i64 %352, i64 %501)
  br label %495
492:
  %493 = phi i64 [ %339, %334 ], [ %497, %495 ]
  %494 = phi i64 [ %7, %334 ], [ %496, %495 ]
  store i64 %494, ptr %6, align 8
  store i64 %493, ptr %338, align 8
  br label %514
495:
  %496 = phi i64 [ %483, %474 ], [ %16, %440 ], [ %500, %427 ]
  %497 = phi i64 [ %491, %474 ], [ %501, %440 ], [ %501, %427 ]
  %498 = icmp eq i64 %503, %4
  br i1 %498, label %492, label %499
499:
  %500 = phi i64 [ %7, %341 ], [ %496, %495 ]
  %501 = phi i64 [ %339, %341 ], [ %497, %495 ]
  %502 = phi i64 [ 0, %341 ], [ %503, %495 ]
  %503 = add nuw nsw i64 %502, 1
  %504 = shl i64 %502, 3
  %505 = add i64 %504, %14
  %506 = inttoptr i64 %505 to ptr
  %507 = load i64, ptr %506, align 8
  %508 = mul nsw i64 %502, %335
  %509 = add nsw i64 %508, %2
  %510 = lshr i64 %507, %342
  %511 = shl nsw i64 %510, 6
  %512 = insertelement <8 x i64> poison, i64 %507, i64 0
  %513 = shufflevector <8 x i64> %512, <8 x i64> poison, <8 x i32> zeroinitializer
  br label %350
514:
  %515 = phi i64 [ %494, %492 ], [ %310, %309 ], [ %198, %197 ], [ %97, %96 ]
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
  %24 = icmp sgt i64 %5, 4
  %25 = select i1 %23, i1 %24, i1 false
  %26 = getelementptr i8, ptr %0, i64 272
  %27 = load i64, ptr %26, align 8
  %28 = mul nsw i64 %12, 24
  %29 = add nsw i64 %27, %28
  %30 = inttoptr i64 %29 to ptr
  %31 = load i64, ptr %30, align 8
  %32 = add i64 %29, 8
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = getelementptr i8, ptr %0, i64 160
  %36 = load i64, ptr %35, align 8
  %37 = getelementptr i8, ptr %0, i64 336
  %38 = load i64, ptr %37, align 8
  %39 = getelementptr i8, ptr %0, i64 168
  %40 = getelementptr i8, ptr %0, i64 360
  %41 = getelementptr i8, ptr %0, i64 128
  %42 = add i64 %22, %8
  %43 = getelementptr i8, ptr %0, i64 136
  %44 = icmp sgt i64 %14, 1
  %45 = getelementptr i8, ptr %0, i64 280
  %46 = icmp sgt i64 %22, 0
  %47 = getelementptr i8, ptr %0, i64 80
  %48 = inttoptr i64 %10 to ptr
  %49 = add i64 %10, 8
  %50 = inttoptr i64 %49 to ptr
  %51 = add i64 %10, 16
  %52 = inttoptr i64 %51 to ptr
  %53 = add i64 %10, 24
  %54 = inttoptr i64 %53 to ptr
  %55 = inttoptr i64 %16 to ptr
  %56 = inttoptr i64 %18 to ptr
  %57 = getelementptr i8, ptr %0, i64 312
  %58 = getelementptr i8, ptr %0, i64 320
  %59 = getelementptr i8, ptr %0, i64 56
  %60 = getelementptr i8, ptr %0, i64 32
  %61 = getelementptr i8, ptr %0, i64 256
  %62 = getelementptr i8, ptr %0, i64 264
  %63 = getelementptr i8, ptr %0, i64 104
  %64 = getelementptr i8, ptr %0, i64 240
  %65 = getelementptr i8, ptr %0, i64 112
  %66 = getelementptr i8, ptr %0, i64 224
  %67 = getelementptr i8, ptr %0, i64 248
  %68 = getelementptr i8, ptr %0, i64 328
  %69 = getelementptr i8, ptr %0, i64 152
  %70 = getelementptr i8, ptr %0, i64 176
  %71 = getelementptr i8, ptr %0, i64 184
  %72 = getelementptr i8, ptr %0, i64 200
  %73 = getelementptr i8, ptr %0, i64 344
  %74 = getelementptr i8, ptr %0, i64 352
  %75 = getelementptr i8, ptr %0, i64 192
  br label %76
76:
  %77 = phi i64 [ %38, %2 ], [ %1817, %1816 ]
  %78 = phi i64 [ %36, %2 ], [ %608, %1816 ]
  br label %79
79:
  %80 = load i64, ptr %39, align 8
  %81 = icmp eq i64 %78, %80
  br i1 %81, label %82, label %133
82:
  %83 = load i64, ptr %13, align 8
  %84 = icmp sgt i64 %83, 1
  br i1 %84, label %1859, label %85
85:
  %86 = load i64, ptr %58, align 8
  %87 = icmp eq i64 %86, 0
  br i1 %87, label %88, label %1859
88:
  %89 = load i64, ptr %41, align 8
  %90 = icmp eq i64 %89, %78
  br i1 %90, label %1859, label %91
91:
  %92 = load i64, ptr %70, align 8
  %93 = load i64, ptr %71, align 8
  %94 = icmp eq i64 %92, %93
  br i1 %94, label %1859, label %95
95:
  %96 = load i64, ptr %72, align 8
  %97 = icmp eq i64 %96, 1024
  br i1 %97, label %1859, label %98
98:
  %99 = load i64, ptr %73, align 8
  %100 = load i64, ptr %68, align 8
  %101 = inttoptr i64 %99 to ptr
  store i64 %100, ptr %101, align 8
  %102 = load i64, ptr %9, align 8
  %103 = inttoptr i64 %102 to ptr
  %104 = load i64, ptr %103, align 8
  %105 = add i64 %99, 8
  %106 = inttoptr i64 %105 to ptr
  store i64 %104, ptr %106, align 8
  %107 = load i64, ptr %74, align 8
  %108 = icmp slt i64 %107, 1
  br i1 %108, label %122, label %109
109:
  %110 = add i64 %99, 16
  br label %111
111:
  %112 = phi i64 [ 0, %109 ], [ %113, %111 ]
  %113 = add nuw nsw i64 %112, 1
  %114 = shl i64 %112, 3
  %115 = load i64, ptr %19, align 8
  %116 = add i64 %115, %114
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = add i64 %110, %114
  %120 = inttoptr i64 %119 to ptr
  store i64 %118, ptr %120, align 8
  %121 = icmp eq i64 %113, %107
  br i1 %121, label %122, label %111
122:
  %123 = load i64, ptr %75, align 8
  %124 = load i64, ptr %72, align 8
  %125 = load i64, ptr %41, align 8
  %126 = shl i64 %124, 3
  %127 = add i64 %126, %123
  %128 = inttoptr i64 %127 to ptr
  store i64 %125, ptr %128, align 8
  %129 = load i64, ptr %72, align 8
  %130 = add nsw i64 %129, 1
  store i64 %130, ptr %72, align 8
  %131 = load i64, ptr %70, align 8
  %132 = add nsw i64 %131, 1
  store i64 %132, ptr %70, align 8
  store i64 %125, ptr %39, align 8
  br label %79
133:
  %134 = icmp slt i64 %77, 1
  br i1 %134, label %1859, label %135
135:
  %136 = load i64, ptr %40, align 8
  %137 = inttoptr i64 %136 to ptr
  %138 = load i64, ptr %137, align 8
  %139 = icmp eq i64 %138, 0
  br i1 %139, label %140, label %1859
140:
  %141 = load i64, ptr %41, align 8
  %142 = add i64 %42, %141
  %143 = load i64, ptr %43, align 8
  %144 = icmp sgt i64 %142, %143
  br i1 %144, label %1859, label %145
145:
  br i1 %44, label %146, label %173
146:
  %147 = load i64, ptr %13, align 8
  %148 = icmp slt i64 %147, 1
  br i1 %148, label %165, label %149
149:
  %150 = load i64, ptr %26, align 8
  %151 = add i64 %150, 16
  %152 = load i64, ptr %11, align 8
  br label %153
153:
  %154 = phi i64 [ 0, %149 ], [ %163, %153 ]
  %155 = phi i64 [ 0, %149 ], [ %156, %153 ]
  %156 = add nuw nsw i64 %155, 1
  %157 = mul i64 %155, 24
  %158 = add i64 %151, %157
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = icmp eq i64 %155, %152
  %162 = tail call i64 @llvm.smax.i64(i64 %160, i64 %154)
  %163 = select i1 %161, i64 %154, i64 %162
  %164 = icmp eq i64 %156, %147
  br i1 %164, label %165, label %153
165:
  %166 = phi i64 [ 0, %146 ], [ %163, %153 ]
  %167 = load i64, ptr %21, align 8
  %168 = add nsw i64 %167, %166
  %169 = load i64, ptr %7, align 8
  %170 = add nsw i64 %168, %169
  %171 = load i64, ptr %45, align 8
  %172 = icmp sgt i64 %170, %171
  br i1 %172, label %1859, label %173
173:
  %174 = icmp slt i64 %78, %80
  %175 = select i1 %174, i1 %46, i1 false
  br i1 %175, label %176, label %604
176:
  %177 = phi i64 [ %585, %583 ], [ %78, %173 ]
  %178 = phi i64 [ %584, %583 ], [ 0, %173 ]
  %179 = phi i64 [ %199, %583 ], [ 0, %173 ]
  %180 = phi i64 [ %201, %583 ], [ 0, %173 ]
  %181 = load i64, ptr %47, align 8
  %182 = mul nsw i64 %177, %6
  %183 = add nsw i64 %181, %182
  %184 = mul nsw i64 %178, %6
  %185 = add nsw i64 %184, %31
  %186 = load i64, ptr %48, align 8
  store i64 0, ptr %50, align 8
  store i64 0, ptr %52, align 8
  store i64 0, ptr %54, align 8
  %187 = tail call i64 %55(i64 %183, i64 %185, i64 %8, i64 %20, i64 %10, i64 %18)
  %188 = icmp sgt i64 %187, %8
  br i1 %188, label %189, label %193
189:
  store i64 %187, ptr %66, align 8
  %190 = load i64, ptr %40, align 8
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  br label %596
193:
  %194 = load i64, ptr %48, align 8
  %195 = load i64, ptr %56, align 8
  %196 = add nsw i64 %195, %187
  %197 = sub i64 %179, %186
  %198 = add i64 %197, %194
  %199 = add i64 %198, %196
  %200 = add nsw i64 %180, 1
  %201 = add i64 %200, %196
  %202 = icmp eq i64 %196, 0
  br i1 %202, label %208, label %203
203:
  %204 = load i64, ptr %50, align 8
  %205 = load i64, ptr %52, align 8
  %206 = or i64 %205, %204
  %207 = icmp eq i64 %206, 0
  br i1 %207, label %345, label %208
208:
  %209 = load i64, ptr %9, align 8
  %210 = add i64 %209, 8
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = add i64 %209, 16
  %214 = inttoptr i64 %213 to ptr
  %215 = load i64, ptr %214, align 8
  %216 = icmp eq i64 %215, 0
  br i1 %216, label %343, label %217
217:
  %218 = add nsw i64 %177, 1
  br label %219
219:
  %220 = phi i64 [ %260, %258 ], [ 64, %217 ]
  %221 = phi i64 [ %259, %258 ], [ %215, %217 ]
  %222 = and i64 %221, 1
  %223 = icmp eq i64 %222, 0
  br i1 %223, label %258, label %224
224:
  %225 = load i64, ptr %57, align 8
  %226 = shl i64 %220, 3
  %227 = add i64 %225, %226
  %228 = inttoptr i64 %227 to ptr
  %229 = load i64, ptr %228, align 8
  %230 = icmp slt i64 %229, 1
  br i1 %230, label %256, label %231
231:
  %232 = add nsw i64 %229, -1
  %233 = load i64, ptr %47, align 8
  %234 = load i64, ptr %0, align 8
  %235 = shl nsw i64 %234, 3
  %236 = mul nsw i64 %235, %177
  %237 = add nsw i64 %236, %233
  %238 = mul nsw i64 %235, %232
  %239 = add nsw i64 %238, %233
  %240 = tail call i64 @llvm.smax.i64(i64 %234, i64 0)
  br label %241
241:
  %242 = phi i64 [ 0, %231 ], [ %247, %246 ]
  %243 = icmp eq i64 %242, %240
  br i1 %243, label %257, label %246
244:
  %245 = icmp ult i64 %251, %254
  br i1 %245, label %256, label %257
246:
  %247 = add nuw i64 %242, 1
  %248 = shl i64 %242, 3
  %249 = add i64 %237, %248
  %250 = inttoptr i64 %249 to ptr
  %251 = load i64, ptr %250, align 8
  %252 = add i64 %239, %248
  %253 = inttoptr i64 %252 to ptr
  %254 = load i64, ptr %253, align 8
  %255 = icmp eq i64 %251, %254
  br i1 %255, label %241, label %244
256:
  store i64 %218, ptr %228, align 8
  br label %257
257:
  store i64 1, ptr %58, align 8
  br label %258
258:
  %259 = ashr i64 %221, 1
  %260 = add nuw nsw i64 %220, 1
  %261 = icmp eq i64 %259, 0
  br i1 %261, label %343, label %219
262:
  %263 = icmp slt i64 %212, 1048577
  %264 = shl i64 %212, 3
  %265 = add i64 %264, 1024
  %266 = select i1 %263, i64 %265, i64 8389632
  %267 = load i64, ptr %57, align 8
  %268 = add i64 %267, %266
  %269 = inttoptr i64 %268 to ptr
  %270 = load i64, ptr %269, align 8
  %271 = icmp slt i64 %270, 1
  br i1 %271, label %339, label %272
272:
  %273 = add nsw i64 %270, -1
  %274 = load i64, ptr %47, align 8
  %275 = load i64, ptr %0, align 8
  %276 = shl nsw i64 %275, 3
  %277 = mul nsw i64 %276, %177
  %278 = add nsw i64 %277, %274
  %279 = mul nsw i64 %276, %273
  %280 = add nsw i64 %279, %274
  %281 = tail call i64 @llvm.smax.i64(i64 %275, i64 0)
  br label %282
282:
  %283 = phi i64 [ 0, %272 ], [ %288, %287 ]
  %284 = icmp eq i64 %283, %281
  br i1 %284, label %342, label %287
285:
  %286 = icmp ult i64 %292, %295
  br i1 %286, label %339, label %342
287:
  %288 = add nuw i64 %283, 1
  %289 = shl i64 %283, 3
  %290 = add i64 %278, %289
  %291 = inttoptr i64 %290 to ptr
  %292 = load i64, ptr %291, align 8
  %293 = add i64 %280, %289
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = icmp eq i64 %292, %295
  br i1 %296, label %282, label %285
297:
  %298 = icmp eq i64 %194, %186
  %299 = select i1 %202, i1 %298, i1 false
  br i1 %299, label %300, label %345
300:
  %301 = add i64 %209, 24
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 8
  %304 = icmp eq i64 %303, 0
  br i1 %304, label %305, label %345
305:
  %306 = load i64, ptr %59, align 8
  %307 = icmp eq i64 %306, 0
  br i1 %307, label %345, label %308
308:
  %309 = load i64, ptr %57, align 8
  %310 = add i64 %309, 1024
  %311 = inttoptr i64 %310 to ptr
  %312 = load i64, ptr %311, align 8
  %313 = icmp slt i64 %312, 1
  br i1 %313, label %339, label %314
314:
  %315 = add nsw i64 %312, -1
  %316 = load i64, ptr %47, align 8
  %317 = load i64, ptr %0, align 8
  %318 = shl nsw i64 %317, 3
  %319 = mul nsw i64 %318, %177
  %320 = add nsw i64 %319, %316
  %321 = mul nsw i64 %318, %315
  %322 = add nsw i64 %321, %316
  %323 = tail call i64 @llvm.smax.i64(i64 %317, i64 0)
  br label %324
324:
  %325 = phi i64 [ 0, %314 ], [ %330, %329 ]
  %326 = icmp eq i64 %325, %323
  br i1 %326, label %342, label %329
327:
  %328 = icmp ult i64 %334, %337
  br i1 %328, label %339, label %342
329:
  %330 = add nuw i64 %325, 1
  %331 = shl i64 %325, 3
  %332 = add i64 %320, %331
  %333 = inttoptr i64 %332 to ptr
  %334 = load i64, ptr %333, align 8
  %335 = add i64 %322, %331
  %336 = inttoptr i64 %335 to ptr
  %337 = load i64, ptr %336, align 8
  %338 = icmp eq i64 %334, %337
  br i1 %338, label %324, label %327
339:
  %340 = phi ptr [ %269, %262 ], [ %269, %285 ], [ %311, %327 ], [ %311, %308 ]
  %341 = add nsw i64 %177, 1
  store i64 %341, ptr %340, align 8
  br label %342
342:
  store i64 1, ptr %58, align 8
  br label %345
343:
  %344 = icmp eq i64 %212, 0
  br i1 %344, label %297, label %262
345:
  %346 = load i64, ptr %60, align 8
  %347 = icmp eq i64 %346, 0
  br i1 %347, label %414, label %348
348:
  %349 = load i64, ptr %61, align 8
  %350 = load i64, ptr %62, align 8
  %351 = load i64, ptr %0, align 8
  %352 = add nsw i64 %351, -1
  %353 = icmp slt i64 %351, 2
  br i1 %353, label %354, label %383
354:
  %355 = phi i64 [ -7046029254386353131, %383 ], [ -7046029254386353131, %348 ], [ %412, %392 ]
  %356 = and i64 %351, 1
  %357 = icmp eq i64 %356, 0
  br i1 %357, label %364, label %358
358:
  %359 = shl i64 %352, 3
  %360 = add i64 %359, %183
  %361 = inttoptr i64 %360 to ptr
  %362 = load i64, ptr %361, align 8
  %363 = xor i64 %362, %355
  br label %364
364:
  %365 = phi i64 [ %363, %358 ], [ %355, %354 ]
  %366 = lshr i64 %365, 32
  %367 = xor i64 %366, %365
  %368 = mul i64 %367, -2960836687051489901
  %369 = lshr i64 %368, 32
  %370 = xor i64 %369, %368
  %371 = mul i64 %370, -2960836687051489901
  %372 = lshr i64 %371, 32
  %373 = xor i64 %372, %371
  %374 = or i64 %373, 4294967296
  %375 = and i64 %374, %350
  %376 = shl i64 %351, 3
  %377 = mul i64 %376, %375
  %378 = add nsw i64 %377, %349
  %379 = icmp sgt i64 %351, 3
  br i1 %379, label %1824, label %380
380:
  %381 = and i64 %351, 2
  %382 = icmp eq i64 %381, 0
  br i1 %382, label %1847, label %1838
383:
  %384 = and i64 %352, -9223372036854775807
  %385 = icmp eq i64 %384, 1
  %386 = lshr i64 %352, 1
  %387 = zext i1 %385 to i64
  %388 = add nuw nsw i64 %386, %387
  %389 = icmp eq i64 %388, 0
  br i1 %389, label %354, label %390
390:
  %391 = add i64 %183, 8
  br label %392
392:
  %393 = phi i64 [ -7046029254386353131, %390 ], [ %412, %392 ]
  %394 = phi i64 [ 0, %390 ], [ %397, %392 ]
  %395 = phi i64 [ %388, %390 ], [ %396, %392 ]
  %396 = add nsw i64 %395, -1
  %397 = add nuw i64 %394, 2
  %398 = shl i64 %394, 3
  %399 = add i64 %398, %183
  %400 = inttoptr i64 %399 to ptr
  %401 = load i64, ptr %400, align 8
  %402 = xor i64 %401, -2960836687051489901
  %403 = add i64 %391, %398
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = xor i64 %405, %393
  %407 = zext i64 %402 to i128
  %408 = zext i64 %406 to i128
  %409 = mul nuw i128 %408, %407
  %410 = lshr i128 %409, 64
  %411 = xor i128 %410, %409
  %412 = trunc i128 %411 to i64
  %413 = icmp samesign ugt i64 %395, 1
  br i1 %413, label %392, label %354
414:
  %415 = phi i64 [ %1857, %1856 ], [ %187, %345 ]
  %416 = mul nsw i64 %177, %14
  %417 = add nsw i64 %416, %12
  %418 = shl i64 %417, 32
  %419 = or i64 %418, %417
  %420 = trunc i64 %417 to i32
  %421 = shl i64 %178, 2
  %422 = add i64 %421, %34
  %423 = inttoptr i64 %422 to ptr
  store i32 %420, ptr %423, align 4
  %424 = add nsw i64 %178, 1
  %425 = lshr i64 %424, 1
  br label %429
426:
  %427 = add i64 %415, -20
  %428 = icmp slt i64 %427, 1
  br i1 %428, label %1858, label %437
429:
  %430 = phi i64 [ 0, %414 ], [ %431, %429 ]
  %431 = add nuw nsw i64 %430, 1
  %432 = add nuw i64 %430, %425
  %433 = shl i64 %432, 3
  %434 = add i64 %433, %34
  %435 = inttoptr i64 %434 to ptr
  store i64 %419, ptr %435, align 8
  %436 = icmp eq i64 %431, 10
  br i1 %436, label %426, label %429
437:
  %438 = phi i64 [ %439, %437 ], [ 20, %426 ]
  %439 = add nuw i64 %438, 1
  %440 = add nsw i64 %438, %178
  %441 = shl i64 %440, 2
  %442 = add i64 %441, %34
  %443 = inttoptr i64 %442 to ptr
  store i32 %420, ptr %443, align 4
  %444 = icmp eq i64 %439, %415
  br i1 %444, label %1858, label %437
445:
  %446 = load i64, ptr %63, align 8
  %447 = load i64, ptr %64, align 8
  %448 = load i64, ptr %0, align 8
  %449 = icmp slt i64 %415, 1
  br i1 %449, label %518, label %450
450:
  %451 = load i64, ptr %65, align 8
  %452 = add nsw i64 %448, -1
  %453 = icmp slt i64 %448, 2
  %454 = and i64 %452, -9223372036854775807
  %455 = icmp eq i64 %454, 1
  %456 = lshr i64 %452, 1
  %457 = zext i1 %455 to i64
  %458 = add nuw nsw i64 %456, %457
  %459 = and i64 %448, 1
  %460 = icmp eq i64 %459, 0
  %461 = shl i64 %452, 3
  %462 = sub nsw i64 64, %451
  %463 = icmp eq i64 %458, 0
  %464 = select i1 %453, i1 true, i1 %463
  br label %575
465:
  %466 = phi i64 [ -7046029254386353131, %575 ], [ %512, %492 ]
  br i1 %460, label %472, label %467
467:
  %468 = add i64 %582, %461
  %469 = inttoptr i64 %468 to ptr
  %470 = load i64, ptr %469, align 8
  %471 = xor i64 %470, %466
  br label %472
472:
  %473 = phi i64 [ %471, %467 ], [ %466, %465 ]
  %474 = lshr i64 %473, 32
  %475 = xor i64 %474, %473
  %476 = mul i64 %475, -2960836687051489901
  %477 = lshr i64 %476, 32
  %478 = xor i64 %477, %476
  %479 = mul i64 %478, -2960836687051489901
  %480 = lshr i64 %479, 32
  %481 = xor i64 %480, %479
  %482 = or i64 %481, 4294967296
  %483 = add i64 %580, %447
  %484 = inttoptr i64 %483 to ptr
  store i64 %482, ptr %484, align 8
  %485 = lshr i64 %482, %462
  %486 = shl nsw i64 %485, 6
  %487 = add nsw i64 %486, %446
  %488 = inttoptr i64 %487 to ptr
  tail call void @llvm.prefetch.p0(ptr %488, i32 0, i32 3, i32 1)
  %489 = icmp samesign ugt i64 %576, 1
  br i1 %489, label %575, label %514
490:
  %491 = add i64 %582, 8
  br label %492
492:
  %493 = phi i64 [ -7046029254386353131, %490 ], [ %512, %492 ]
  %494 = phi i64 [ 0, %490 ], [ %497, %492 ]
  %495 = phi i64 [ %458, %490 ], [ %496, %492 ]
  %496 = add nsw i64 %495, -1
  %497 = add nuw i64 %494, 2
  %498 = shl i64 %494, 3
  %499 = add i64 %498, %582
  %500 = inttoptr i64 %499 to ptr
  %501 = load i64, ptr %500, align 8
  %502 = xor i64 %501, -2960836687051489901
  %503 = add i64 %491, %498
  %504 = inttoptr i64 %503 to ptr
  %505 = load i64, ptr %504, align 8
  %506 = xor i64 %505, %493
  %507 = zext i64 %502 to i128
  %508 = zext i64 %506 to i128
  %509 = mul nuw i128 %508, %507
  %510 = lshr i128 %509, 64
  %511 = xor i128 %510, %509
  %512 = trunc i128 %511 to i64
  %513 = icmp sgt i64 %495, 1
  br i1 %513, label %492, label %465
514:
  %515 = load i64, ptr %63, align 8
  %516 = load i64, ptr %64, align 8
  %517 = load i64, ptr %0, align 8
  br label %518
518:
  %519 = phi i64 [ %517, %514 ], [ %448, %445 ]
  %520 = phi i64 [ %516, %514 ], [ %447, %445 ]
  %521 = phi i64 [ %515, %514 ], [ %446, %445 ]
  %522 = tail call i64 @llvm.smax.i64(i64 %178, i64 32)
  %523 = load i64, ptr %47, align 8
  %524 = shl nsw i64 %519, 3
  %525 = sub i64 %178, %522
  %526 = add i64 %415, %525
  %527 = icmp slt i64 %526, 1
  br i1 %527, label %583, label %528
528:
  %529 = add nsw i64 %522, -32
  %530 = load i64, ptr %65, align 8
  %531 = sub nsw i64 64, %530
  %532 = icmp sgt i64 %519, 2
  %533 = lshr exact i64 %524, 1
  %534 = add i64 %524, -8
  br label %537
535:
  %536 = icmp samesign ugt i64 %538, 1
  br i1 %536, label %537, label %583
537:
  %538 = phi i64 [ %526, %528 ], [ %540, %535 ]
  %539 = phi i64 [ %529, %528 ], [ %541, %535 ]
  %540 = add nsw i64 %538, -1
  %541 = add nuw i64 %539, 1
  %542 = shl i64 %539, 3
  %543 = add i64 %542, %520
  %544 = inttoptr i64 %543 to ptr
  %545 = load i64, ptr %544, align 8
  %546 = lshr i64 %545, %531
  %547 = shl nsw i64 %546, 6
  %548 = add nsw i64 %547, %521
  %549 = inttoptr i64 %548 to ptr
  %550 = load <8 x i64>, ptr %549, align 64
  %551 = insertelement <8 x i64> poison, i64 %545, i64 0
  %552 = shufflevector <8 x i64> %551, <8 x i64> poison, <8 x i32> zeroinitializer
  %553 = xor <8 x i64> %552, %550
  %554 = icmp ult <8 x i64> %553, splat (i64 4294967296)
  %555 = bitcast <8 x i1> %554 to i8
  %556 = zext i8 %555 to i64
  %557 = tail call i64 @llvm.cttz.i64(i64 %556, i1 false)
  %558 = shl nuw nsw i64 %557, 3
  %559 = and i64 %558, 56
  %560 = add i64 %559, %548
  %561 = inttoptr i64 %560 to ptr
  %562 = load i64, ptr %561, align 8
  %563 = and i64 %562, 4294967295
  %564 = add nsw i64 %563, -1
  %565 = mul nsw i64 %564, %524
  %566 = icmp eq i8 %555, 0
  %567 = select i1 %566, i64 0, i64 %565
  %568 = add nsw i64 %567, %523
  %569 = inttoptr i64 %568 to ptr
  tail call void @llvm.prefetch.p0(ptr %569, i32 0, i32 3, i32 1)
  br i1 %532, label %570, label %535
570:
  %571 = add nsw i64 %568, %533
  %572 = inttoptr i64 %571 to ptr
  tail call void @llvm.prefetch.p0(ptr %572, i32 0, i32 3, i32 1)
  %573 = add i64 %534, %568
  %574 = inttoptr i64 %573 to ptr
  tail call void @llvm.prefetch.p0(ptr %574, i32 0, i32 3, i32 1)
  br label %535
575:
  %576 = phi i64 [ %415, %450 ], [ %578, %472 ]
  %577 = phi i64 [ %178, %450 ], [ %579, %472 ]
  %578 = add nsw i64 %576, -1
  %579 = add i64 %577, 1
  %580 = shl i64 %577, 3
  %581 = mul nsw i64 %580, %448
  %582 = add nsw i64 %581, %31
  br i1 %464, label %465, label %490
583:
  %584 = add nsw i64 %415, %178
  %585 = add nsw i64 %177, 1
  %586 = load i64, ptr %40, align 8
  %587 = inttoptr i64 %586 to ptr
  %588 = load i64, ptr %587, align 8
  %589 = icmp eq i64 %588, 0
  %590 = icmp slt i64 %585, %80
  %591 = select i1 %589, i1 %590, i1 false
  %592 = icmp slt i64 %584, %22
  %593 = select i1 %591, i1 %592, i1 false
  %594 = icmp slt i64 %201, 4096
  %595 = select i1 %593, i1 %594, i1 false
  br i1 %595, label %176, label %596
596:
  %597 = phi i64 [ %192, %189 ], [ %588, %583 ]
  %598 = phi i64 [ 4, %189 ], [ 0, %583 ]
  %599 = phi i64 [ %177, %189 ], [ %585, %583 ]
  %600 = phi i64 [ %178, %189 ], [ %584, %583 ]
  %601 = phi i64 [ %179, %189 ], [ %199, %583 ]
  %602 = phi i64 [ %180, %189 ], [ %201, %583 ]
  %603 = icmp eq i64 %597, 0
  br i1 %603, label %604, label %1859
604:
  %605 = phi i64 [ %602, %596 ], [ 0, %173 ]
  %606 = phi i64 [ %601, %596 ], [ 0, %173 ]
  %607 = phi i64 [ %600, %596 ], [ 0, %173 ]
  %608 = phi i64 [ %599, %596 ], [ %78, %173 ]
  %609 = phi i64 [ %598, %596 ], [ 0, %173 ]
  %610 = load i64, ptr %64, align 8
  %611 = load i64, ptr %0, align 8
  br i1 %25, label %1757, label %612
612:
  %613 = load i64, ptr %63, align 8
  %614 = load i64, ptr %65, align 8
  %615 = load i64, ptr %67, align 8
  %616 = load i64, ptr %62, align 8
  switch i64 %611, label %1287 [
    i64 1, label %617
    i64 2, label %752
    i64 3, label %914
    i64 4, label %1102
  ]
617:
  %618 = load i64, ptr %47, align 8
  %619 = load i64, ptr %13, align 8
  %620 = icmp eq i64 %619, 1
  %621 = sub i64 %608, %78
  %622 = icmp slt i64 %621, 1
  br i1 %622, label %623, label %663
623:
  %624 = icmp slt i64 %607, 1
  br i1 %624, label %1651, label %687
625:
  %626 = icmp eq i64 %750, 0
  br i1 %626, label %660, label %627
627:
  %628 = phi i64 [ %658, %627 ], [ %697, %625 ]
  %629 = phi i64 [ %633, %627 ], [ %750, %625 ]
  %630 = tail call i64 @llvm.cttz.i64(i64 %629, i1 true)
  %631 = add nsw i64 %630, %699
  %632 = add nsw i64 %629, -1
  %633 = and i64 %632, %629
  %634 = shl i64 %631, 3
  %635 = add i64 %634, %610
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = lshr i64 %637, %695
  %639 = shl nsw i64 %638, 6
  %640 = select i1 %620, i64 %639, i64 0
  %641 = add nsw i64 %640, %613
  %642 = inttoptr i64 %641 to ptr
  tail call void @llvm.prefetch.p0(ptr %642, i32 0, i32 3, i32 1)
  %643 = add nsw i64 %634, %31
  %644 = shl i64 %628, 3
  %645 = add nsw i64 %644, %31
  %646 = inttoptr i64 %643 to ptr
  %647 = load i64, ptr %646, align 8
  %648 = inttoptr i64 %645 to ptr
  store i64 %647, ptr %648, align 8
  %649 = add i64 %644, %610
  %650 = inttoptr i64 %649 to ptr
  store i64 %637, ptr %650, align 8
  %651 = shl i64 %631, 2
  %652 = add i64 %651, %34
  %653 = inttoptr i64 %652 to ptr
  %654 = load i32, ptr %653, align 4
  %655 = shl i64 %628, 2
  %656 = add i64 %655, %34
  %657 = inttoptr i64 %656 to ptr
  store i32 %654, ptr %657, align 4
  %658 = add nsw i64 %628, 1
  %659 = icmp eq i64 %633, 0
  br i1 %659, label %660, label %627
660:
  %661 = phi i64 [ %697, %625 ], [ %697, %696 ], [ %658, %627 ]
  %662 = icmp samesign ugt i64 %698, 1
  br i1 %662, label %696, label %1651
663:
  %664 = phi i64 [ %666, %663 ], [ %621, %617 ]
  %665 = phi i64 [ %667, %663 ], [ %78, %617 ]
  %666 = add nsw i64 %664, -1
  %667 = add i64 %665, 1
  %668 = shl nsw i64 %665, 3
  %669 = add nsw i64 %668, %618
  %670 = inttoptr i64 %669 to ptr
  %671 = load i64, ptr %670, align 8
  %672 = xor i64 %671, -7046029254386353131
  %673 = lshr i64 %672, 32
  %674 = xor i64 %673, %672
  %675 = mul i64 %674, -2960836687051489901
  %676 = lshr i64 %675, 32
  %677 = xor i64 %676, %675
  %678 = mul i64 %677, -2960836687051489901
  %679 = lshr i64 %678, 32
  %680 = xor i64 %679, %678
  %681 = or i64 %680, 4294967296
  %682 = and i64 %681, %616
  %683 = shl nsw i64 %682, 3
  %684 = add nsw i64 %683, %615
  %685 = inttoptr i64 %684 to ptr
  store i64 %671, ptr %685, align 8
  %686 = icmp samesign ugt i64 %664, 1
  br i1 %686, label %663, label %623
687:
  %688 = urem i64 %607, 60
  %689 = icmp ne i64 %688, 0
  %690 = udiv i64 %607, 60
  %691 = zext i1 %689 to i64
  %692 = add nuw nsw i64 %690, %691
  %693 = icmp eq i64 %692, 0
  br i1 %693, label %1651, label %694
694:
  %695 = sub nsw i64 64, %614
  br label %696
696:
  %697 = phi i64 [ 0, %694 ], [ %661, %660 ]
  %698 = phi i64 [ %692, %694 ], [ %700, %660 ]
  %699 = phi i64 [ 0, %694 ], [ %701, %660 ]
  %700 = add nsw i64 %698, -1
  %701 = add i64 %699, 60
  %702 = tail call i64 @llvm.smin.i64(i64 %701, i64 %607)
  %703 = sub i64 %702, %699
  %704 = tail call i64 @llvm.smax.i64(i64 %703, i64 0)
  %705 = icmp slt i64 %703, 1
  br i1 %705, label %660, label %706
706:
  %707 = phi i64 [ %709, %706 ], [ %704, %696 ]
  %708 = phi i64 [ %710, %706 ], [ %699, %696 ]
  %709 = add nsw i64 %707, -1
  %710 = add i64 %708, 1
  %711 = shl i64 %708, 3
  %712 = add nsw i64 %711, %31
  %713 = inttoptr i64 %712 to ptr
  %714 = load i64, ptr %713, align 8
  %715 = xor i64 %714, -7046029254386353131
  %716 = lshr i64 %715, 32
  %717 = xor i64 %716, %715
  %718 = mul i64 %717, -2960836687051489901
  %719 = lshr i64 %718, 32
  %720 = xor i64 %719, %718
  %721 = mul i64 %720, -2960836687051489901
  %722 = lshr i64 %721, 32
  %723 = xor i64 %722, %721
  %724 = or i64 %723, 4294967296
  %725 = add i64 %711, %610
  %726 = inttoptr i64 %725 to ptr
  store i64 %724, ptr %726, align 8
  %727 = icmp samesign ugt i64 %707, 1
  br i1 %727, label %706, label %728
728:
  %729 = phi i64 [ %750, %728 ], [ 0, %706 ]
  %730 = phi i64 [ %732, %728 ], [ %704, %706 ]
  %731 = phi i64 [ %733, %728 ], [ %699, %706 ]
  %732 = add nsw i64 %730, -1
  %733 = add i64 %731, 1
  %734 = shl i64 %731, 3
  %735 = add nsw i64 %734, %31
  %736 = add i64 %734, %610
  %737 = inttoptr i64 %736 to ptr
  %738 = load i64, ptr %737, align 8
  %739 = and i64 %738, %616
  %740 = shl nsw i64 %739, 3
  %741 = add nsw i64 %740, %615
  %742 = inttoptr i64 %735 to ptr
  %743 = load i64, ptr %742, align 8
  %744 = inttoptr i64 %741 to ptr
  %745 = load i64, ptr %744, align 8
  %746 = icmp ne i64 %743, %745
  %747 = zext i1 %746 to i64
  store i64 %743, ptr %744, align 8
  %748 = sub nsw i64 %731, %699
  %749 = shl nuw i64 %747, %748
  %750 = or i64 %749, %729
  %751 = icmp samesign ugt i64 %730, 1
  br i1 %751, label %728, label %625
752:
  %753 = load i64, ptr %47, align 8
  %754 = load i64, ptr %13, align 8
  %755 = icmp eq i64 %754, 1
  %756 = sub i64 %608, %78
  %757 = icmp slt i64 %756, 1
  br i1 %757, label %758, label %800
758:
  %759 = icmp slt i64 %607, 1
  br i1 %759, label %1651, label %835
760:
  %761 = icmp eq i64 %912, 0
  br i1 %761, label %797, label %762
762:
  %763 = phi i64 [ %795, %762 ], [ %845, %760 ]
  %764 = phi i64 [ %768, %762 ], [ %912, %760 ]
  %765 = tail call i64 @llvm.cttz.i64(i64 %764, i1 true)
  %766 = add nsw i64 %765, %847
  %767 = add nsw i64 %764, -1
  %768 = and i64 %767, %764
  %769 = shl i64 %766, 3
  %770 = add i64 %769, %610
  %771 = inttoptr i64 %770 to ptr
  %772 = load i64, ptr %771, align 8
  %773 = lshr i64 %772, %843
  %774 = shl nsw i64 %773, 6
  %775 = select i1 %755, i64 %774, i64 0
  %776 = add nsw i64 %775, %613
  %777 = inttoptr i64 %776 to ptr
  tail call void @llvm.prefetch.p0(ptr %777, i32 0, i32 3, i32 1)
  %778 = shl nsw i64 %766, 4
  %779 = add nsw i64 %778, %31
  %780 = shl nsw i64 %763, 4
  %781 = add nsw i64 %780, %31
  %782 = inttoptr i64 %781 to ptr
  %783 = inttoptr i64 %779 to ptr
  %784 = load <2 x i64>, ptr %783, align 8
  store <2 x i64> %784, ptr %782, align 8
  %785 = shl i64 %763, 3
  %786 = add i64 %785, %610
  %787 = inttoptr i64 %786 to ptr
  store i64 %772, ptr %787, align 8
  %788 = shl i64 %766, 2
  %789 = add i64 %788, %34
  %790 = inttoptr i64 %789 to ptr
  %791 = load i32, ptr %790, align 4
  %792 = shl i64 %763, 2
  %793 = add i64 %792, %34
  %794 = inttoptr i64 %793 to ptr
  store i32 %791, ptr %794, align 4
  %795 = add nsw i64 %763, 1
  %796 = icmp eq i64 %768, 0
  br i1 %796, label %797, label %762
797:
  %798 = phi i64 [ %845, %760 ], [ %845, %844 ], [ %795, %762 ]
  %799 = icmp samesign ugt i64 %846, 1
  br i1 %799, label %844, label %1651
800:
  %801 = phi i64 [ %818, %800 ], [ %756, %752 ]
  %802 = phi i64 [ %819, %800 ], [ %78, %752 ]
  %803 = shl nsw i64 %802, 4
  %804 = add nsw i64 %803, %753
  %805 = add i64 %804, 8
  %806 = inttoptr i64 %804 to ptr
  %807 = load i64, ptr %806, align 8
  %808 = xor i64 %807, -2960836687051489901
  %809 = inttoptr i64 %805 to ptr
  %810 = load i64, ptr %809, align 8
  %811 = xor i64 %810, -7046029254386353131
  %812 = zext i64 %808 to i128
  %813 = zext i64 %811 to i128
  %814 = mul nuw i128 %813, %812
  %815 = lshr i128 %814, 64
  %816 = xor i128 %815, %814
  %817 = trunc i128 %816 to i64
  %818 = add nsw i64 %801, -1
  %819 = add i64 %802, 1
  %820 = lshr i64 %817, 32
  %821 = xor i64 %820, %817
  %822 = mul i64 %821, -2960836687051489901
  %823 = lshr i64 %822, 32
  %824 = xor i64 %823, %822
  %825 = mul i64 %824, -2960836687051489901
  %826 = lshr i64 %825, 32
  %827 = xor i64 %826, %825
  %828 = or i64 %827, 4294967296
  %829 = and i64 %828, %616
  %830 = shl nsw i64 %829, 4
  %831 = add nsw i64 %830, %615
  %832 = inttoptr i64 %831 to ptr
  %833 = load <2 x i64>, ptr %806, align 8
  store <2 x i64> %833, ptr %832, align 8
  %834 = icmp samesign ugt i64 %801, 1
  br i1 %834, label %800, label %758
835:
  %836 = urem i64 %607, 60
  %837 = icmp ne i64 %836, 0
  %838 = udiv i64 %607, 60
  %839 = zext i1 %837 to i64
  %840 = add nuw nsw i64 %838, %839
  %841 = icmp eq i64 %840, 0
  br i1 %841, label %1651, label %842
842:
  %843 = sub nsw i64 64, %614
  br label %844
844:
  %845 = phi i64 [ 0, %842 ], [ %798, %797 ]
  %846 = phi i64 [ %840, %842 ], [ %848, %797 ]
  %847 = phi i64 [ 0, %842 ], [ %849, %797 ]
  %848 = add nsw i64 %846, -1
  %849 = add i64 %847, 60
  %850 = tail call i64 @llvm.smin.i64(i64 %849, i64 %607)
  %851 = sub i64 %850, %847
  %852 = tail call i64 @llvm.smax.i64(i64 %851, i64 0)
  %853 = icmp slt i64 %851, 1
  br i1 %853, label %797, label %854
854:
  %855 = phi i64 [ %872, %854 ], [ %852, %844 ]
  %856 = phi i64 [ %873, %854 ], [ %847, %844 ]
  %857 = shl nsw i64 %856, 4
  %858 = add nsw i64 %857, %31
  %859 = add i64 %858, 8
  %860 = inttoptr i64 %858 to ptr
  %861 = load i64, ptr %860, align 8
  %862 = xor i64 %861, -2960836687051489901
  %863 = inttoptr i64 %859 to ptr
  %864 = load i64, ptr %863, align 8
  %865 = xor i64 %864, -7046029254386353131
  %866 = zext i64 %862 to i128
  %867 = zext i64 %865 to i128
  %868 = mul nuw i128 %867, %866
  %869 = lshr i128 %868, 64
  %870 = xor i128 %869, %868
  %871 = trunc i128 %870 to i64
  %872 = add nsw i64 %855, -1
  %873 = add i64 %856, 1
  %874 = lshr i64 %871, 32
  %875 = xor i64 %874, %871
  %876 = mul i64 %875, -2960836687051489901
  %877 = lshr i64 %876, 32
  %878 = xor i64 %877, %876
  %879 = mul i64 %878, -2960836687051489901
  %880 = lshr i64 %879, 32
  %881 = xor i64 %880, %879
  %882 = or i64 %881, 4294967296
  %883 = shl i64 %856, 3
  %884 = add i64 %883, %610
  %885 = inttoptr i64 %884 to ptr
  store i64 %882, ptr %885, align 8
  %886 = icmp samesign ugt i64 %855, 1
  br i1 %886, label %854, label %887
887:
  %888 = phi i64 [ %912, %887 ], [ 0, %854 ]
  %889 = phi i64 [ %891, %887 ], [ %852, %854 ]
  %890 = phi i64 [ %892, %887 ], [ %847, %854 ]
  %891 = add nsw i64 %889, -1
  %892 = add i64 %890, 1
  %893 = shl nsw i64 %890, 4
  %894 = add nsw i64 %893, %31
  %895 = shl i64 %890, 3
  %896 = add i64 %895, %610
  %897 = inttoptr i64 %896 to ptr
  %898 = load i64, ptr %897, align 8
  %899 = and i64 %898, %616
  %900 = shl nsw i64 %899, 4
  %901 = add nsw i64 %900, %615
  %902 = inttoptr i64 %894 to ptr
  %903 = load <2 x i64>, ptr %902, align 8
  %904 = inttoptr i64 %901 to ptr
  %905 = load <2 x i64>, ptr %904, align 8
  %906 = icmp ne <2 x i64> %903, %905
  %907 = bitcast <2 x i1> %906 to i2
  %908 = icmp ne i2 %907, 0
  %909 = zext i1 %908 to i64
  store <2 x i64> %903, ptr %904, align 8
  %910 = sub nsw i64 %890, %847
  %911 = shl nuw i64 %909, %910
  %912 = or i64 %911, %888
  %913 = icmp samesign ugt i64 %889, 1
  br i1 %913, label %887, label %760
914:
  %915 = load i64, ptr %47, align 8
  %916 = load i64, ptr %13, align 8
  %917 = icmp eq i64 %916, 1
  %918 = sub i64 %608, %78
  %919 = icmp slt i64 %918, 1
  br i1 %919, label %920, label %967
920:
  %921 = icmp slt i64 %607, 1
  br i1 %921, label %1651, label %1009
922:
  %923 = icmp eq i64 %1100, 0
  br i1 %923, label %964, label %924
924:
  %925 = phi i64 [ %962, %924 ], [ %1019, %922 ]
  %926 = phi i64 [ %930, %924 ], [ %1100, %922 ]
  %927 = tail call i64 @llvm.cttz.i64(i64 %926, i1 true)
  %928 = add nsw i64 %927, %1021
  %929 = add nsw i64 %926, -1
  %930 = and i64 %929, %926
  %931 = shl i64 %928, 3
  %932 = add i64 %931, %610
  %933 = inttoptr i64 %932 to ptr
  %934 = load i64, ptr %933, align 8
  %935 = lshr i64 %934, %1017
  %936 = shl nsw i64 %935, 6
  %937 = select i1 %917, i64 %936, i64 0
  %938 = add nsw i64 %937, %613
  %939 = inttoptr i64 %938 to ptr
  tail call void @llvm.prefetch.p0(ptr %939, i32 0, i32 3, i32 1)
  %940 = mul nsw i64 %928, 24
  %941 = add nsw i64 %940, %31
  %942 = mul nsw i64 %925, 24
  %943 = add nsw i64 %942, %31
  %944 = inttoptr i64 %943 to ptr
  %945 = inttoptr i64 %941 to ptr
  %946 = load <2 x i64>, ptr %945, align 8
  store <2 x i64> %946, ptr %944, align 8
  %947 = add i64 %941, 16
  %948 = inttoptr i64 %947 to ptr
  %949 = load i64, ptr %948, align 8
  %950 = add i64 %943, 16
  %951 = inttoptr i64 %950 to ptr
  store i64 %949, ptr %951, align 8
  %952 = shl i64 %925, 3
  %953 = add i64 %952, %610
  %954 = inttoptr i64 %953 to ptr
  store i64 %934, ptr %954, align 8
  %955 = shl i64 %928, 2
  %956 = add i64 %955, %34
  %957 = inttoptr i64 %956 to ptr
  %958 = load i32, ptr %957, align 4
  %959 = shl i64 %925, 2
  %960 = add i64 %959, %34
  %961 = inttoptr i64 %960 to ptr
  store i32 %958, ptr %961, align 4
  %962 = add nsw i64 %925, 1
  %963 = icmp eq i64 %930, 0
  br i1 %963, label %964, label %924
964:
  %965 = phi i64 [ %1019, %922 ], [ %1019, %1018 ], [ %962, %924 ]
  %966 = icmp samesign ugt i64 %1020, 1
  br i1 %966, label %1018, label %1651
967:
  %968 = phi i64 [ %985, %967 ], [ %918, %914 ]
  %969 = phi i64 [ %986, %967 ], [ %78, %914 ]
  %970 = mul nsw i64 %969, 24
  %971 = add nsw i64 %970, %915
  %972 = add i64 %971, 8
  %973 = inttoptr i64 %971 to ptr
  %974 = load i64, ptr %973, align 8
  %975 = xor i64 %974, -2960836687051489901
  %976 = inttoptr i64 %972 to ptr
  %977 = load i64, ptr %976, align 8
  %978 = xor i64 %977, -7046029254386353131
  %979 = zext i64 %975 to i128
  %980 = zext i64 %978 to i128
  %981 = mul nuw i128 %980, %979
  %982 = lshr i128 %981, 64
  %983 = xor i128 %982, %981
  %984 = trunc i128 %983 to i64
  %985 = add nsw i64 %968, -1
  %986 = add i64 %969, 1
  %987 = add i64 %971, 16
  %988 = inttoptr i64 %987 to ptr
  %989 = load i64, ptr %988, align 8
  %990 = xor i64 %989, %984
  %991 = lshr i64 %990, 32
  %992 = xor i64 %991, %990
  %993 = mul i64 %992, -2960836687051489901
  %994 = lshr i64 %993, 32
  %995 = xor i64 %994, %993
  %996 = mul i64 %995, -2960836687051489901
  %997 = lshr i64 %996, 32
  %998 = xor i64 %997, %996
  %999 = or i64 %998, 4294967296
  %1000 = and i64 %999, %616
  %1001 = mul nsw i64 %1000, 24
  %1002 = add nsw i64 %1001, %615
  %1003 = inttoptr i64 %1002 to ptr
  %1004 = load <2 x i64>, ptr %973, align 8
  store <2 x i64> %1004, ptr %1003, align 8
  %1005 = load i64, ptr %988, align 8
  %1006 = add i64 %1002, 16
  %1007 = inttoptr i64 %1006 to ptr
  store i64 %1005, ptr %1007, align 8
  %1008 = icmp samesign ugt i64 %968, 1
  br i1 %1008, label %967, label %920
1009:
  %1010 = urem i64 %607, 60
  %1011 = icmp ne i64 %1010, 0
  %1012 = udiv i64 %607, 60
  %1013 = zext i1 %1011 to i64
  %1014 = add nuw nsw i64 %1012, %1013
  %1015 = icmp eq i64 %1014, 0
  br i1 %1015, label %1651, label %1016
1016:
  %1017 = sub nsw i64 64, %614
  br label %1018
1018:
  %1019 = phi i64 [ 0, %1016 ], [ %965, %964 ]
  %1020 = phi i64 [ %1014, %1016 ], [ %1022, %964 ]
  %1021 = phi i64 [ 0, %1016 ], [ %1023, %964 ]
  %1022 = add nsw i64 %1020, -1
  %1023 = add i64 %1021, 60
  %1024 = tail call i64 @llvm.smin.i64(i64 %1023, i64 %607)
  %1025 = sub i64 %1024, %1021
  %1026 = tail call i64 @llvm.smax.i64(i64 %1025, i64 0)
  %1027 = icmp slt i64 %1025, 1
  br i1 %1027, label %964, label %1028
1028:
  %1029 = phi i64 [ %1046, %1028 ], [ %1026, %1018 ]
  %1030 = phi i64 [ %1047, %1028 ], [ %1021, %1018 ]
  %1031 = mul nsw i64 %1030, 24
  %1032 = add nsw i64 %1031, %31
  %1033 = add i64 %1032, 8
  %1034 = inttoptr i64 %1032 to ptr
  %1035 = load i64, ptr %1034, align 8
  %1036 = xor i64 %1035, -2960836687051489901
  %1037 = inttoptr i64 %1033 to ptr
  %1038 = load i64, ptr %1037, align 8
  %1039 = xor i64 %1038, -7046029254386353131
  %1040 = zext i64 %1036 to i128
  %1041 = zext i64 %1039 to i128
  %1042 = mul nuw i128 %1041, %1040
  %1043 = lshr i128 %1042, 64
  %1044 = xor i128 %1043, %1042
  %1045 = trunc i128 %1044 to i64
  %1046 = add nsw i64 %1029, -1
  %1047 = add i64 %1030, 1
  %1048 = add i64 %1032, 16
  %1049 = inttoptr i64 %1048 to ptr
  %1050 = load i64, ptr %1049, align 8
  %1051 = xor i64 %1050, %1045
  %1052 = lshr i64 %1051, 32
  %1053 = xor i64 %1052, %1051
  %1054 = mul i64 %1053, -2960836687051489901
  %1055 = lshr i64 %1054, 32
  %1056 = xor i64 %1055, %1054
  %1057 = mul i64 %1056, -2960836687051489901
  %1058 = lshr i64 %1057, 32
  %1059 = xor i64 %1058, %1057
  %1060 = or i64 %1059, 4294967296
  %1061 = shl i64 %1030, 3
  %1062 = add i64 %1061, %610
  %1063 = inttoptr i64 %1062 to ptr
  store i64 %1060, ptr %1063, align 8
  %1064 = icmp samesign ugt i64 %1029, 1
  br i1 %1064, label %1028, label %1065
1065:
  %1066 = phi i64 [ %1100, %1065 ], [ 0, %1028 ]
  %1067 = phi i64 [ %1069, %1065 ], [ %1026, %1028 ]
  %1068 = phi i64 [ %1070, %1065 ], [ %1021, %1028 ]
  %1069 = add nsw i64 %1067, -1
  %1070 = add i64 %1068, 1
  %1071 = mul nsw i64 %1068, 24
  %1072 = add nsw i64 %1071, %31
  %1073 = shl i64 %1068, 3
  %1074 = add i64 %1073, %610
  %1075 = inttoptr i64 %1074 to ptr
  %1076 = load i64, ptr %1075, align 8
  %1077 = and i64 %1076, %616
  %1078 = mul nsw i64 %1077, 24
  %1079 = add nsw i64 %1078, %615
  %1080 = inttoptr i64 %1072 to ptr
  %1081 = load <2 x i64>, ptr %1080, align 8
  %1082 = inttoptr i64 %1079 to ptr
  %1083 = load <2 x i64>, ptr %1082, align 8
  %1084 = icmp ne <2 x i64> %1081, %1083
  %1085 = bitcast <2 x i1> %1084 to i2
  %1086 = add i64 %1072, 16
  %1087 = inttoptr i64 %1086 to ptr
  %1088 = load i64, ptr %1087, align 8
  %1089 = add i64 %1079, 16
  %1090 = inttoptr i64 %1089 to ptr
  %1091 = load i64, ptr %1090, align 8
  %1092 = icmp ne i64 %1088, %1091
  %1093 = zext i1 %1092 to i2
  %1094 = or i2 %1093, %1085
  %1095 = icmp ne i2 %1094, 0
  %1096 = zext i1 %1095 to i64
  store <2 x i64> %1081, ptr %1082, align 8
  %1097 = load i64, ptr %1087, align 8
  store i64 %1097, ptr %1090, align 8
  %1098 = sub nsw i64 %1068, %1021
  %1099 = shl nuw i64 %1096, %1098
  %1100 = or i64 %1099, %1066
  %1101 = icmp samesign ugt i64 %1067, 1
  br i1 %1101, label %1065, label %922
1102:
  %1103 = load i64, ptr %47, align 8
  %1104 = load i64, ptr %13, align 8
  %1105 = icmp eq i64 %1104, 1
  %1106 = sub i64 %608, %78
  %1107 = icmp slt i64 %1106, 1
  br i1 %1107, label %1149, label %1229
1108:
  %1109 = add nsw i64 %1230, -1
  %1110 = add i64 %1231, 1
  %1111 = lshr i64 %1147, 32
  %1112 = xor i64 %1111, %1147
  %1113 = mul i64 %1112, -2960836687051489901
  %1114 = lshr i64 %1113, 32
  %1115 = xor i64 %1114, %1113
  %1116 = mul i64 %1115, -2960836687051489901
  %1117 = lshr i64 %1116, 32
  %1118 = xor i64 %1117, %1116
  %1119 = or i64 %1118, 4294967296
  %1120 = and i64 %1119, %616
  %1121 = shl nsw i64 %1120, 5
  %1122 = add nsw i64 %1121, %615
  %1123 = inttoptr i64 %1122 to ptr
  %1124 = inttoptr i64 %1233 to ptr
  %1125 = load <4 x i64>, ptr %1124, align 8
  store <4 x i64> %1125, ptr %1123, align 8
  %1126 = icmp sgt i64 %1230, 1
  br i1 %1126, label %1229, label %1149
1127:
  %1128 = phi i64 [ -7046029254386353131, %1229 ], [ %1147, %1127 ]
  %1129 = phi i64 [ 2, %1229 ], [ %1131, %1127 ]
  %1130 = phi i64 [ 0, %1229 ], [ %1132, %1127 ]
  %1131 = add nsw i64 %1129, -1
  %1132 = add nuw nsw i64 %1130, 2
  %1133 = shl i64 %1130, 3
  %1134 = add i64 %1133, %1233
  %1135 = inttoptr i64 %1134 to ptr
  %1136 = load i64, ptr %1135, align 8
  %1137 = xor i64 %1136, -2960836687051489901
  %1138 = add i64 %1234, %1133
  %1139 = inttoptr i64 %1138 to ptr
  %1140 = load i64, ptr %1139, align 8
  %1141 = xor i64 %1140, %1128
  %1142 = zext i64 %1137 to i128
  %1143 = zext i64 %1141 to i128
  %1144 = mul nuw i128 %1143, %1142
  %1145 = lshr i128 %1144, 64
  %1146 = xor i128 %1145, %1144
  %1147 = trunc i128 %1146 to i64
  %1148 = icmp samesign ugt i64 %1129, 1
  br i1 %1148, label %1127, label %1108
1149:
  %1150 = icmp slt i64 %607, 1
  br i1 %1150, label %1651, label %1235
1151:
  %1152 = add nsw i64 %1255, -1
  %1153 = add i64 %1256, 1
  %1154 = lshr i64 %1187, 32
  %1155 = xor i64 %1154, %1187
  %1156 = mul i64 %1155, -2960836687051489901
  %1157 = lshr i64 %1156, 32
  %1158 = xor i64 %1157, %1156
  %1159 = mul i64 %1158, -2960836687051489901
  %1160 = lshr i64 %1159, 32
  %1161 = xor i64 %1160, %1159
  %1162 = or i64 %1161, 4294967296
  %1163 = shl i64 %1256, 3
  %1164 = add i64 %1163, %610
  %1165 = inttoptr i64 %1164 to ptr
  store i64 %1162, ptr %1165, align 8
  %1166 = icmp sgt i64 %1255, 1
  br i1 %1166, label %1254, label %1260
1167:
  %1168 = phi i64 [ -7046029254386353131, %1254 ], [ %1187, %1167 ]
  %1169 = phi i64 [ 2, %1254 ], [ %1171, %1167 ]
  %1170 = phi i64 [ 0, %1254 ], [ %1172, %1167 ]
  %1171 = add nsw i64 %1169, -1
  %1172 = add nuw nsw i64 %1170, 2
  %1173 = shl i64 %1170, 3
  %1174 = add i64 %1173, %1258
  %1175 = inttoptr i64 %1174 to ptr
  %1176 = load i64, ptr %1175, align 8
  %1177 = xor i64 %1176, -2960836687051489901
  %1178 = add i64 %1259, %1173
  %1179 = inttoptr i64 %1178 to ptr
  %1180 = load i64, ptr %1179, align 8
  %1181 = xor i64 %1180, %1168
  %1182 = zext i64 %1177 to i128
  %1183 = zext i64 %1181 to i128
  %1184 = mul nuw i128 %1183, %1182
  %1185 = lshr i128 %1184, 64
  %1186 = xor i128 %1185, %1184
  %1187 = trunc i128 %1186 to i64
  %1188 = icmp samesign ugt i64 %1169, 1
  br i1 %1188, label %1167, label %1151
1189:
  %1190 = icmp eq i64 %1285, 0
  br i1 %1190, label %1226, label %1191
1191:
  %1192 = phi i64 [ %1224, %1191 ], [ %1245, %1189 ]
  %1193 = phi i64 [ %1197, %1191 ], [ %1285, %1189 ]
  %1194 = tail call i64 @llvm.cttz.i64(i64 %1193, i1 true)
  %1195 = add nsw i64 %1194, %1247
  %1196 = add nsw i64 %1193, -1
  %1197 = and i64 %1196, %1193
  %1198 = shl i64 %1195, 3
  %1199 = add i64 %1198, %610
  %1200 = inttoptr i64 %1199 to ptr
  %1201 = load i64, ptr %1200, align 8
  %1202 = lshr i64 %1201, %1243
  %1203 = shl nsw i64 %1202, 6
  %1204 = select i1 %1105, i64 %1203, i64 0
  %1205 = add nsw i64 %1204, %613
  %1206 = inttoptr i64 %1205 to ptr
  tail call void @llvm.prefetch.p0(ptr %1206, i32 0, i32 3, i32 1)
  %1207 = shl nsw i64 %1192, 5
  %1208 = add nsw i64 %1207, %31
  %1209 = shl nsw i64 %1195, 5
  %1210 = add nsw i64 %1209, %31
  %1211 = inttoptr i64 %1208 to ptr
  %1212 = inttoptr i64 %1210 to ptr
  %1213 = load <4 x i64>, ptr %1212, align 8
  store <4 x i64> %1213, ptr %1211, align 8
  %1214 = shl i64 %1192, 3
  %1215 = add i64 %1214, %610
  %1216 = inttoptr i64 %1215 to ptr
  store i64 %1201, ptr %1216, align 8
  %1217 = shl i64 %1195, 2
  %1218 = add i64 %1217, %34
  %1219 = inttoptr i64 %1218 to ptr
  %1220 = load i32, ptr %1219, align 4
  %1221 = shl i64 %1192, 2
  %1222 = add i64 %1221, %34
  %1223 = inttoptr i64 %1222 to ptr
  store i32 %1220, ptr %1223, align 4
  %1224 = add nsw i64 %1192, 1
  %1225 = icmp eq i64 %1197, 0
  br i1 %1225, label %1226, label %1191
1226:
  %1227 = phi i64 [ %1245, %1189 ], [ %1245, %1244 ], [ %1224, %1191 ]
  %1228 = icmp sgt i64 %1246, 1
  br i1 %1228, label %1244, label %1651
1229:
  %1230 = phi i64 [ %1109, %1108 ], [ %1106, %1102 ]
  %1231 = phi i64 [ %1110, %1108 ], [ %78, %1102 ]
  %1232 = shl nsw i64 %1231, 5
  %1233 = add nsw i64 %1232, %1103
  %1234 = add i64 %1233, 8
  br label %1127
1235:
  %1236 = urem i64 %607, 60
  %1237 = icmp ne i64 %1236, 0
  %1238 = udiv i64 %607, 60
  %1239 = zext i1 %1237 to i64
  %1240 = add nuw nsw i64 %1238, %1239
  %1241 = icmp eq i64 %1240, 0
  br i1 %1241, label %1651, label %1242
1242:
  %1243 = sub nsw i64 64, %614
  br label %1244
1244:
  %1245 = phi i64 [ 0, %1242 ], [ %1227, %1226 ]
  %1246 = phi i64 [ %1240, %1242 ], [ %1248, %1226 ]
  %1247 = phi i64 [ 0, %1242 ], [ %1249, %1226 ]
  %1248 = add nsw i64 %1246, -1
  %1249 = add i64 %1247, 60
  %1250 = tail call i64 @llvm.smin.i64(i64 %1249, i64 %607)
  %1251 = sub i64 %1250, %1247
  %1252 = tail call i64 @llvm.smax.i64(i64 %1251, i64 0)
  %1253 = icmp slt i64 %1251, 1
  br i1 %1253, label %1226, label %1254
1254:
  %1255 = phi i64 [ %1152, %1151 ], [ %1252, %1244 ]
  %1256 = phi i64 [ %1153, %1151 ], [ %1247, %1244 ]
  %1257 = shl nsw i64 %1256, 5
  %1258 = add nsw i64 %1257, %31
  %1259 = add i64 %1258, 8
  br label %1167
1260:
  %1261 = phi i64 [ %1285, %1260 ], [ 0, %1151 ]
  %1262 = phi i64 [ %1264, %1260 ], [ %1252, %1151 ]
  %1263 = phi i64 [ %1265, %1260 ], [ %1247, %1151 ]
  %1264 = add nsw i64 %1262, -1
  %1265 = add i64 %1263, 1
  %1266 = shl nsw i64 %1263, 5
  %1267 = add nsw i64 %1266, %31
  %1268 = shl i64 %1263, 3
  %1269 = add i64 %1268, %610
  %1270 = inttoptr i64 %1269 to ptr
  %1271 = load i64, ptr %1270, align 8
  %1272 = and i64 %1271, %616
  %1273 = shl nsw i64 %1272, 5
  %1274 = add nsw i64 %1273, %615
  %1275 = inttoptr i64 %1267 to ptr
  %1276 = load <4 x i64>, ptr %1275, align 8
  %1277 = inttoptr i64 %1274 to ptr
  %1278 = load <4 x i64>, ptr %1277, align 8
  %1279 = icmp ne <4 x i64> %1276, %1278
  %1280 = bitcast <4 x i1> %1279 to i4
  %1281 = icmp ne i4 %1280, 0
  %1282 = zext i1 %1281 to i64
  store <4 x i64> %1276, ptr %1277, align 8
  %1283 = sub nsw i64 %1263, %1247
  %1284 = shl nuw i64 %1282, %1283
  %1285 = or i64 %1284, %1261
  %1286 = icmp sgt i64 %1262, 1
  br i1 %1286, label %1260, label %1189
1287:
  %1288 = shl i64 %611, 3
  %1289 = load i64, ptr %47, align 8
  %1290 = load i64, ptr %13, align 8
  %1291 = icmp eq i64 %1290, 1
  %1292 = sub i64 %608, %78
  %1293 = icmp slt i64 %1292, 1
  br i1 %1293, label %1354, label %1294
1294:
  %1295 = add nsw i64 %611, -1
  %1296 = icmp slt i64 %611, 2
  %1297 = and i64 %1295, -9223372036854775807
  %1298 = icmp eq i64 %1297, 1
  %1299 = lshr i64 %1295, 1
  %1300 = zext i1 %1298 to i64
  %1301 = add nuw nsw i64 %1299, %1300
  %1302 = and i64 %611, 1
  %1303 = icmp eq i64 %1302, 0
  %1304 = shl i64 %1295, 3
  %1305 = icmp sgt i64 %611, 3
  %1306 = and i64 %611, 2
  %1307 = icmp eq i64 %1306, 0
  br label %1523
1308:
  %1309 = phi i64 [ -7046029254386353131, %1523 ], [ %1352, %1332 ]
  br i1 %1303, label %1315, label %1310
1310:
  %1311 = add i64 %1529, %1304
  %1312 = inttoptr i64 %1311 to ptr
  %1313 = load i64, ptr %1312, align 8
  %1314 = xor i64 %1313, %1309
  br label %1315
1315:
  %1316 = phi i64 [ %1314, %1310 ], [ %1309, %1308 ]
  %1317 = lshr i64 %1316, 32
  %1318 = xor i64 %1317, %1316
  %1319 = mul i64 %1318, -2960836687051489901
  %1320 = lshr i64 %1319, 32
  %1321 = xor i64 %1320, %1319
  %1322 = mul i64 %1321, -2960836687051489901
  %1323 = lshr i64 %1322, 32
  %1324 = xor i64 %1323, %1322
  %1325 = or i64 %1324, 4294967296
  %1326 = and i64 %1325, %616
  %1327 = mul i64 %1326, %1288
  %1328 = add nsw i64 %1327, %615
  br i1 %1305, label %1530, label %1329
1329:
  br i1 %1307, label %1551, label %1542
1330:
  %1331 = add i64 %1529, 8
  br label %1332
1332:
  %1333 = phi i64 [ -7046029254386353131, %1330 ], [ %1352, %1332 ]
  %1334 = phi i64 [ %1301, %1330 ], [ %1336, %1332 ]
  %1335 = phi i64 [ 0, %1330 ], [ %1337, %1332 ]
  %1336 = add nsw i64 %1334, -1
  %1337 = add nuw i64 %1335, 2
  %1338 = shl i64 %1335, 3
  %1339 = add i64 %1338, %1529
  %1340 = inttoptr i64 %1339 to ptr
  %1341 = load i64, ptr %1340, align 8
  %1342 = xor i64 %1341, -2960836687051489901
  %1343 = add i64 %1331, %1338
  %1344 = inttoptr i64 %1343 to ptr
  %1345 = load i64, ptr %1344, align 8
  %1346 = xor i64 %1345, %1333
  %1347 = zext i64 %1342 to i128
  %1348 = zext i64 %1346 to i128
  %1349 = mul nuw i128 %1348, %1347
  %1350 = lshr i128 %1349, 64
  %1351 = xor i128 %1350, %1349
  %1352 = trunc i128 %1351 to i64
  %1353 = icmp sgt i64 %1334, 1
  br i1 %1353, label %1332, label %1308
1354:
  %1355 = icmp slt i64 %607, 1
  br i1 %1355, label %1651, label %1562
1356:
  %1357 = phi i64 [ 0, %1569 ], [ %1521, %1520 ]
  %1358 = phi i64 [ %1567, %1569 ], [ %1360, %1520 ]
  %1359 = phi i64 [ 0, %1569 ], [ %1361, %1520 ]
  %1360 = add nsw i64 %1358, -1
  %1361 = add i64 %1359, 60
  %1362 = tail call i64 @llvm.smin.i64(i64 %1361, i64 %607)
  %1363 = sub i64 %1362, %1359
  %1364 = tail call i64 @llvm.smax.i64(i64 %1363, i64 0)
  %1365 = icmp slt i64 %1363, 1
  br i1 %1365, label %1520, label %1586
1366:
  %1367 = phi i64 [ -7046029254386353131, %1586 ], [ %1410, %1390 ]
  br i1 %1578, label %1373, label %1368
1368:
  %1369 = add i64 %1592, %1579
  %1370 = inttoptr i64 %1369 to ptr
  %1371 = load i64, ptr %1370, align 8
  %1372 = xor i64 %1371, %1367
  br label %1373
1373:
  %1374 = phi i64 [ %1372, %1368 ], [ %1367, %1366 ]
  %1375 = lshr i64 %1374, 32
  %1376 = xor i64 %1375, %1374
  %1377 = mul i64 %1376, -2960836687051489901
  %1378 = lshr i64 %1377, 32
  %1379 = xor i64 %1378, %1377
  %1380 = mul i64 %1379, -2960836687051489901
  %1381 = lshr i64 %1380, 32
  %1382 = xor i64 %1381, %1380
  %1383 = or i64 %1382, 4294967296
  %1384 = shl i64 %1588, 3
  %1385 = add i64 %1384, %610
  %1386 = inttoptr i64 %1385 to ptr
  store i64 %1383, ptr %1386, align 8
  %1387 = icmp samesign ugt i64 %1587, 1
  br i1 %1387, label %1586, label %1593
1388:
  %1389 = add i64 %1592, 8
  br label %1390
1390:
  %1391 = phi i64 [ -7046029254386353131, %1388 ], [ %1410, %1390 ]
  %1392 = phi i64 [ %1576, %1388 ], [ %1394, %1390 ]
  %1393 = phi i64 [ 0, %1388 ], [ %1395, %1390 ]
  %1394 = add nsw i64 %1392, -1
  %1395 = add nuw i64 %1393, 2
  %1396 = shl i64 %1393, 3
  %1397 = add i64 %1396, %1592
  %1398 = inttoptr i64 %1397 to ptr
  %1399 = load i64, ptr %1398, align 8
  %1400 = xor i64 %1399, -2960836687051489901
  %1401 = add i64 %1389, %1396
  %1402 = inttoptr i64 %1401 to ptr
  %1403 = load i64, ptr %1402, align 8
  %1404 = xor i64 %1403, %1391
  %1405 = zext i64 %1400 to i128
  %1406 = zext i64 %1404 to i128
  %1407 = mul nuw i128 %1406, %1405
  %1408 = lshr i128 %1407, 64
  %1409 = xor i128 %1408, %1407
  %1410 = trunc i128 %1409 to i64
  %1411 = icmp sgt i64 %1392, 1
  br i1 %1411, label %1390, label %1366
1412:
  %1413 = phi i64 [ %1425, %1412 ], [ 0, %1593 ]
  %1414 = phi i64 [ %1426, %1412 ], [ 0, %1593 ]
  %1415 = shl nsw i64 %1414, 3
  %1416 = add nsw i64 %1415, %1600
  %1417 = add nsw i64 %1415, %1607
  %1418 = inttoptr i64 %1416 to ptr
  %1419 = load <4 x i64>, ptr %1418, align 8
  %1420 = inttoptr i64 %1417 to ptr
  %1421 = load <4 x i64>, ptr %1420, align 8
  %1422 = icmp ne <4 x i64> %1419, %1421
  %1423 = bitcast <4 x i1> %1422 to i4
  %1424 = zext i4 %1423 to i64
  %1425 = or i64 %1413, %1424
  %1426 = add nuw nsw i64 %1414, 4
  %1427 = add nuw nsw i64 %1414, 8
  %1428 = icmp sgt i64 %1427, %611
  br i1 %1428, label %1429, label %1412
1429:
  %1430 = phi i64 [ 0, %1593 ], [ %1425, %1412 ]
  %1431 = phi i64 [ 0, %1593 ], [ %1426, %1412 ]
  br i1 %1582, label %1445, label %1432
1432:
  %1433 = shl nsw i64 %1431, 3
  %1434 = add nsw i64 %1433, %1600
  %1435 = add nsw i64 %1433, %1607
  %1436 = inttoptr i64 %1434 to ptr
  %1437 = load <2 x i64>, ptr %1436, align 8
  %1438 = inttoptr i64 %1435 to ptr
  %1439 = load <2 x i64>, ptr %1438, align 8
  %1440 = icmp ne <2 x i64> %1437, %1439
  %1441 = bitcast <2 x i1> %1440 to i2
  %1442 = zext i2 %1441 to i64
  %1443 = or i64 %1430, %1442
  %1444 = add nsw i64 %1431, 2
  br label %1445
1445:
  %1446 = phi i64 [ %1443, %1432 ], [ %1430, %1429 ]
  %1447 = phi i64 [ %1444, %1432 ], [ %1431, %1429 ]
  br i1 %1578, label %1459, label %1448
1448:
  %1449 = shl i64 %1447, 3
  %1450 = add i64 %1449, %1600
  %1451 = inttoptr i64 %1450 to ptr
  %1452 = load i64, ptr %1451, align 8
  %1453 = add i64 %1449, %1607
  %1454 = inttoptr i64 %1453 to ptr
  %1455 = load i64, ptr %1454, align 8
  %1456 = icmp ne i64 %1452, %1455
  %1457 = zext i1 %1456 to i64
  %1458 = or i64 %1446, %1457
  br label %1459
1459:
  %1460 = phi i64 [ %1458, %1448 ], [ %1446, %1445 ]
  %1461 = icmp ne i64 %1460, 0
  %1462 = zext i1 %1461 to i64
  br i1 %1580, label %1463, label %1474
1463:
  %1464 = phi i64 [ %1471, %1463 ], [ 0, %1459 ]
  %1465 = shl nsw i64 %1464, 3
  %1466 = add nsw i64 %1465, %1600
  %1467 = add nsw i64 %1465, %1607
  %1468 = inttoptr i64 %1467 to ptr
  %1469 = inttoptr i64 %1466 to ptr
  %1470 = load <4 x i64>, ptr %1469, align 8
  store <4 x i64> %1470, ptr %1468, align 8
  %1471 = add nuw nsw i64 %1464, 4
  %1472 = add nuw nsw i64 %1464, 8
  %1473 = icmp sgt i64 %1472, %611
  br i1 %1473, label %1474, label %1463
1474:
  %1475 = phi i64 [ 0, %1459 ], [ %1471, %1463 ]
  br i1 %1582, label %1484, label %1476
1476:
  %1477 = shl nsw i64 %1475, 3
  %1478 = add nsw i64 %1477, %1600
  %1479 = add nsw i64 %1477, %1607
  %1480 = inttoptr i64 %1479 to ptr
  %1481 = inttoptr i64 %1478 to ptr
  %1482 = load <2 x i64>, ptr %1481, align 8
  store <2 x i64> %1482, ptr %1480, align 8
  %1483 = add nsw i64 %1475, 2
  br label %1484
1484:
  %1485 = phi i64 [ %1483, %1476 ], [ %1475, %1474 ]
  br i1 %1578, label %1493, label %1486
1486:
  %1487 = shl i64 %1485, 3
  %1488 = add i64 %1487, %1600
  %1489 = inttoptr i64 %1488 to ptr
  %1490 = load i64, ptr %1489, align 8
  %1491 = add i64 %1487, %1607
  %1492 = inttoptr i64 %1491 to ptr
  store i64 %1490, ptr %1492, align 8
  br label %1493
1493:
  %1494 = sub nsw i64 %1596, %1359
  %1495 = shl nuw i64 %1462, %1494
  %1496 = or i64 %1495, %1594
  %1497 = icmp sgt i64 %1595, 1
  br i1 %1497, label %1593, label %1498
1498:
  %1499 = icmp eq i64 %1496, 0
  br i1 %1499, label %1520, label %1500
1500:
  %1501 = phi i64 [ %1506, %1638 ], [ %1496, %1498 ]
  %1502 = phi i64 [ %1649, %1638 ], [ %1357, %1498 ]
  %1503 = tail call i64 @llvm.cttz.i64(i64 %1501, i1 true)
  %1504 = add nsw i64 %1503, %1359
  %1505 = add nsw i64 %1501, -1
  %1506 = and i64 %1505, %1501
  %1507 = shl i64 %1504, 3
  %1508 = add i64 %1507, %610
  %1509 = inttoptr i64 %1508 to ptr
  %1510 = load i64, ptr %1509, align 8
  %1511 = lshr i64 %1510, %1583
  %1512 = shl nsw i64 %1511, 6
  %1513 = select i1 %1291, i64 %1512, i64 0
  %1514 = add nsw i64 %1513, %613
  %1515 = inttoptr i64 %1514 to ptr
  tail call void @llvm.prefetch.p0(ptr %1515, i32 0, i32 3, i32 1)
  %1516 = mul nsw i64 %1504, %1288
  %1517 = add nsw i64 %1516, %31
  %1518 = mul nsw i64 %1502, %1288
  %1519 = add nsw i64 %1518, %31
  br i1 %1580, label %1608, label %1619
1520:
  %1521 = phi i64 [ %1357, %1498 ], [ %1357, %1356 ], [ %1649, %1638 ]
  %1522 = icmp sgt i64 %1358, 1
  br i1 %1522, label %1356, label %1651
1523:
  %1524 = phi i64 [ %1292, %1294 ], [ %1526, %1560 ]
  %1525 = phi i64 [ %78, %1294 ], [ %1527, %1560 ]
  %1526 = add nsw i64 %1524, -1
  %1527 = add i64 %1525, 1
  %1528 = mul nsw i64 %1525, %1288
  %1529 = add nsw i64 %1528, %1289
  br i1 %1296, label %1308, label %1330
1530:
  %1531 = phi i64 [ %1538, %1530 ], [ 0, %1315 ]
  %1532 = shl nsw i64 %1531, 3
  %1533 = add nsw i64 %1532, %1529
  %1534 = add nsw i64 %1532, %1328
  %1535 = inttoptr i64 %1534 to ptr
  %1536 = inttoptr i64 %1533 to ptr
  %1537 = load <4 x i64>, ptr %1536, align 8
  store <4 x i64> %1537, ptr %1535, align 8
  %1538 = add nuw nsw i64 %1531, 4
  %1539 = add nuw nsw i64 %1531, 8
  %1540 = icmp sgt i64 %1539, %611
  br i1 %1540, label %1541, label %1530
1541:
  br i1 %1307, label %1551, label %1542
1542:
  %1543 = phi i64 [ 0, %1329 ], [ %1538, %1541 ]
  %1544 = shl nsw i64 %1543, 3
  %1545 = add nsw i64 %1544, %1529
  %1546 = add nsw i64 %1544, %1328
  %1547 = inttoptr i64 %1546 to ptr
  %1548 = inttoptr i64 %1545 to ptr
  %1549 = load <2 x i64>, ptr %1548, align 8
  store <2 x i64> %1549, ptr %1547, align 8
  %1550 = add nsw i64 %1543, 2
  br label %1551
1551:
  %1552 = phi i64 [ %1550, %1542 ], [ %1538, %1541 ], [ 0, %1329 ]
  br i1 %1303, label %1560, label %1553
1553:
  %1554 = shl i64 %1552, 3
  %1555 = add i64 %1554, %1529
  %1556 = inttoptr i64 %1555 to ptr
  %1557 = load i64, ptr %1556, align 8
  %1558 = add i64 %1554, %1328
  %1559 = inttoptr i64 %1558 to ptr
  store i64 %1557, ptr %1559, align 8
  br label %1560
1560:
  %1561 = icmp samesign ugt i64 %1524, 1
  br i1 %1561, label %1523, label %1354
1562:
  %1563 = urem i64 %607, 60
  %1564 = icmp ne i64 %1563, 0
  %1565 = udiv i64 %607, 60
  %1566 = zext i1 %1564 to i64
  %1567 = add nuw nsw i64 %1565, %1566
  %1568 = icmp eq i64 %1567, 0
  br i1 %1568, label %1651, label %1569
1569:
  %1570 = add nsw i64 %611, -1
  %1571 = icmp slt i64 %611, 2
  %1572 = and i64 %1570, -9223372036854775807
  %1573 = icmp eq i64 %1572, 1
  %1574 = lshr i64 %1570, 1
  %1575 = zext i1 %1573 to i64
  %1576 = add nuw nsw i64 %1574, %1575
  %1577 = and i64 %611, 1
  %1578 = icmp eq i64 %1577, 0
  %1579 = shl i64 %1570, 3
  %1580 = icmp sgt i64 %611, 3
  %1581 = and i64 %611, 2
  %1582 = icmp eq i64 %1581, 0
  %1583 = sub nsw i64 64, %614
  %1584 = icmp eq i64 %1576, 0
  %1585 = select i1 %1571, i1 true, i1 %1584
  br label %1356
1586:
  %1587 = phi i64 [ %1589, %1373 ], [ %1364, %1356 ]
  %1588 = phi i64 [ %1590, %1373 ], [ %1359, %1356 ]
  %1589 = add nsw i64 %1587, -1
  %1590 = add i64 %1588, 1
  %1591 = mul nsw i64 %1588, %1288
  %1592 = add nsw i64 %1591, %31
  br i1 %1585, label %1366, label %1388
1593:
  %1594 = phi i64 [ %1496, %1493 ], [ 0, %1373 ]
  %1595 = phi i64 [ %1597, %1493 ], [ %1364, %1373 ]
  %1596 = phi i64 [ %1598, %1493 ], [ %1359, %1373 ]
  %1597 = add nsw i64 %1595, -1
  %1598 = add i64 %1596, 1
  %1599 = mul nsw i64 %1596, %1288
  %1600 = add nsw i64 %1599, %31
  %1601 = shl i64 %1596, 3
  %1602 = add i64 %1601, %610
  %1603 = inttoptr i64 %1602 to ptr
  %1604 = load i64, ptr %1603, align 8
  %1605 = and i64 %1604, %616
  %1606 = mul i64 %1605, %1288
  %1607 = add nsw i64 %1606, %615
  br i1 %1580, label %1412, label %1429
1608:
  %1609 = phi i64 [ %1616, %1608 ], [ 0, %1500 ]
  %1610 = shl nsw i64 %1609, 3
  %1611 = add nsw i64 %1610, %1517
  %1612 = add nsw i64 %1610, %1519
  %1613 = inttoptr i64 %1612 to ptr
  %1614 = inttoptr i64 %1611 to ptr
  %1615 = load <4 x i64>, ptr %1614, align 8
  store <4 x i64> %1615, ptr %1613, align 8
  %1616 = add nuw nsw i64 %1609, 4
  %1617 = add nuw nsw i64 %1609, 8
  %1618 = icmp sgt i64 %1617, %611
  br i1 %1618, label %1619, label %1608
1619:
  %1620 = phi i64 [ 0, %1500 ], [ %1616, %1608 ]
  br i1 %1582, label %1629, label %1621
1621:
  %1622 = shl nsw i64 %1620, 3
  %1623 = add nsw i64 %1622, %1517
  %1624 = add nsw i64 %1622, %1519
  %1625 = inttoptr i64 %1624 to ptr
  %1626 = inttoptr i64 %1623 to ptr
  %1627 = load <2 x i64>, ptr %1626, align 8
  store <2 x i64> %1627, ptr %1625, align 8
  %1628 = add nsw i64 %1620, 2
  br label %1629
1629:
  %1630 = phi i64 [ %1628, %1621 ], [ %1620, %1619 ]
  br i1 %1578, label %1638, label %1631
1631:
  %1632 = shl i64 %1630, 3
  %1633 = add i64 %1632, %1517
  %1634 = inttoptr i64 %1633 to ptr
  %1635 = load i64, ptr %1634, align 8
  %1636 = add i64 %1632, %1519
  %1637 = inttoptr i64 %1636 to ptr
  store i64 %1635, ptr %1637, align 8
  br label %1638
1638:
  %1639 = shl i64 %1502, 3
  %1640 = add i64 %1639, %610
  %1641 = inttoptr i64 %1640 to ptr
  store i64 %1510, ptr %1641, align 8
  %1642 = shl i64 %1504, 2
  %1643 = add i64 %1642, %34
  %1644 = inttoptr i64 %1643 to ptr
  %1645 = load i32, ptr %1644, align 4
  %1646 = shl i64 %1502, 2
  %1647 = add i64 %1646, %34
  %1648 = inttoptr i64 %1647 to ptr
  store i32 %1645, ptr %1648, align 4
  %1649 = add nsw i64 %1502, 1
  %1650 = icmp eq i64 %1506, 0
  br i1 %1650, label %1520, label %1500
1651:
  %1652 = phi i64 [ 0, %1354 ], [ %1521, %1520 ], [ %965, %964 ], [ %798, %797 ], [ %661, %660 ], [ 0, %687 ], [ 0, %623 ], [ 0, %835 ], [ 0, %758 ], [ 0, %1009 ], [ 0, %920 ], [ 0, %1235 ], [ 0, %1149 ], [ 0, %1562 ], [ %1227, %1226 ]
  %1653 = load i64, ptr %64, align 8
  %1654 = load i64, ptr %0, align 8
  br i1 %44, label %1655, label %1757
1655:
  %1656 = load i64, ptr %26, align 8
  %1657 = load i64, ptr %13, align 8
  %1658 = load i64, ptr %11, align 8
  %1659 = mul nsw i64 %1658, 24
  %1660 = add nsw i64 %1659, %1656
  %1661 = inttoptr i64 %1660 to ptr
  %1662 = load i64, ptr %1661, align 8
  %1663 = add i64 %1660, 8
  %1664 = inttoptr i64 %1663 to ptr
  %1665 = load i64, ptr %1664, align 8
  %1666 = icmp slt i64 %1652, 1
  %1667 = add i64 %1660, 16
  %1668 = inttoptr i64 %1667 to ptr
  br i1 %1666, label %1753, label %1669
1669:
  %1670 = shl nsw i64 %1654, 3
  %1671 = icmp sgt i64 %1654, 3
  %1672 = and i64 %1654, 2
  %1673 = icmp eq i64 %1672, 0
  %1674 = and i64 %1654, 1
  %1675 = icmp eq i64 %1674, 0
  br label %1676
1676:
  %1677 = phi i64 [ 0, %1669 ], [ %1678, %1732 ]
  %1678 = add nuw nsw i64 %1677, 1
  %1679 = shl i64 %1677, 3
  %1680 = add i64 %1679, %1653
  %1681 = inttoptr i64 %1680 to ptr
  %1682 = load i64, ptr %1681, align 8
  %1683 = and i64 %1682, 4294967295
  %1684 = mul i64 %1683, %1657
  %1685 = lshr i64 %1684, 32
  %1686 = mul nuw nsw i64 %1685, 24
  %1687 = add nsw i64 %1686, %1656
  %1688 = icmp eq i64 %1685, %1658
  %1689 = add i64 %1687, 16
  %1690 = inttoptr i64 %1689 to ptr
  %1691 = load i64, ptr %1690, align 8
  %1692 = load i64, ptr %1668, align 8
  %1693 = shl i64 %1692, 3
  %1694 = add i64 %1693, %1653
  %1695 = inttoptr i64 %1694 to ptr
  store i64 %1682, ptr %1695, align 8
  %1696 = mul nsw i64 %1679, %1654
  %1697 = add nsw i64 %1696, %1662
  %1698 = inttoptr i64 %1687 to ptr
  %1699 = load i64, ptr %1698, align 8
  %1700 = mul nsw i64 %1670, %1691
  %1701 = add nsw i64 %1699, %1700
  br i1 %1671, label %1702, label %1713
1702:
  %1703 = phi i64 [ %1710, %1702 ], [ 0, %1676 ]
  %1704 = shl nsw i64 %1703, 3
  %1705 = add nsw i64 %1704, %1697
  %1706 = add nsw i64 %1704, %1701
  %1707 = inttoptr i64 %1706 to ptr
  %1708 = inttoptr i64 %1705 to ptr
  %1709 = load <4 x i64>, ptr %1708, align 8
  store <4 x i64> %1709, ptr %1707, align 8
  %1710 = add nuw nsw i64 %1703, 4
  %1711 = add nuw nsw i64 %1703, 8
  %1712 = icmp sgt i64 %1711, %1654
  br i1 %1712, label %1713, label %1702
1713:
  %1714 = phi i64 [ 0, %1676 ], [ %1710, %1702 ]
  br i1 %1673, label %1723, label %1715
1715:
  %1716 = shl nsw i64 %1714, 3
  %1717 = add nsw i64 %1716, %1697
  %1718 = add nsw i64 %1716, %1701
  %1719 = inttoptr i64 %1718 to ptr
  %1720 = inttoptr i64 %1717 to ptr
  %1721 = load <2 x i64>, ptr %1720, align 8
  store <2 x i64> %1721, ptr %1719, align 8
  %1722 = add nsw i64 %1714, 2
  br label %1723
1723:
  %1724 = phi i64 [ %1722, %1715 ], [ %1714, %1713 ]
  br i1 %1675, label %1732, label %1725
1725:
  %1726 = shl i64 %1724, 3
  %1727 = add i64 %1726, %1697
  %1728 = inttoptr i64 %1727 to ptr
  %1729 = load i64, ptr %1728, align 8
  %1730 = add i64 %1726, %1701
  %1731 = inttoptr i64 %1730 to ptr
  store i64 %1729, ptr %1731, align 8
  br label %1732
1732:
  %1733 = add i64 %1687, 8
  %1734 = inttoptr i64 %1733 to ptr
  %1735 = load i64, ptr %1734, align 8
  %1736 = shl i64 %1677, 2
  %1737 = add i64 %1736, %1665
  %1738 = inttoptr i64 %1737 to ptr
  %1739 = load i32, ptr %1738, align 4
  %1740 = shl i64 %1691, 2
  %1741 = add i64 %1735, %1740
  %1742 = inttoptr i64 %1741 to ptr
  store i32 %1739, ptr %1742, align 4
  %1743 = add nsw i64 %1691, 1
  store i64 %1743, ptr %1690, align 8
  %1744 = load i64, ptr %65, align 8
  %1745 = sub nsw i64 64, %1744
  %1746 = lshr i64 %1682, %1745
  %1747 = shl nsw i64 %1746, 6
  %1748 = load i64, ptr %63, align 8
  %1749 = select i1 %1688, i64 %1747, i64 0
  %1750 = add nsw i64 %1749, %1748
  %1751 = inttoptr i64 %1750 to ptr
  tail call void @llvm.prefetch.p0(ptr %1751, i32 0, i32 3, i32 1)
  %1752 = icmp eq i64 %1678, %1652
  br i1 %1752, label %1753, label %1676
1753:
  %1754 = load i64, ptr %1668, align 8
  store i64 0, ptr %1668, align 8
  %1755 = load i64, ptr %64, align 8
  %1756 = load i64, ptr %0, align 8
  br label %1757
1757:
  %1758 = phi i64 [ %1756, %1753 ], [ %1654, %1651 ], [ %611, %604 ]
  %1759 = phi i64 [ %1755, %1753 ], [ %1653, %1651 ], [ %610, %604 ]
  %1760 = phi i64 [ %1754, %1753 ], [ %1652, %1651 ], [ %607, %604 ]
  %1761 = icmp sgt i64 %1760, 32
  %1762 = and i1 %25, %1761
  %1763 = add nsw i64 %1760, -32
  %1764 = select i1 %1762, i64 %1763, i64 0
  %1765 = load i64, ptr %47, align 8
  %1766 = load i64, ptr %63, align 8
  %1767 = shl nsw i64 %1758, 3
  %1768 = sub i64 %1760, %1764
  %1769 = icmp slt i64 %1768, 1
  br i1 %1769, label %1816, label %1770
1770:
  %1771 = load i64, ptr %65, align 8
  %1772 = sub nsw i64 64, %1771
  %1773 = icmp sgt i64 %1758, 2
  %1774 = lshr exact i64 %1767, 1
  %1775 = add i64 %1767, -8
  br label %1778
1776:
  %1777 = icmp samesign ugt i64 %1779, 1
  br i1 %1777, label %1778, label %1816
1778:
  %1779 = phi i64 [ %1768, %1770 ], [ %1781, %1776 ]
  %1780 = phi i64 [ %1764, %1770 ], [ %1782, %1776 ]
  %1781 = add nsw i64 %1779, -1
  %1782 = add nuw i64 %1780, 1
  %1783 = shl i64 %1780, 3
  %1784 = add i64 %1783, %1759
  %1785 = inttoptr i64 %1784 to ptr
  %1786 = load i64, ptr %1785, align 8
  %1787 = lshr i64 %1786, %1772
  %1788 = shl nsw i64 %1787, 6
  %1789 = add nsw i64 %1788, %1766
  %1790 = inttoptr i64 %1789 to ptr
  %1791 = load <8 x i64>, ptr %1790, align 64
  %1792 = insertelement <8 x i64> poison, i64 %1786, i64 0
  %1793 = shufflevector <8 x i64> %1792, <8 x i64> poison, <8 x i32> zeroinitializer
  %1794 = xor <8 x i64> %1793, %1791
  %1795 = icmp ult <8 x i64> %1794, splat (i64 4294967296)
  %1796 = bitcast <8 x i1> %1795 to i8
  %1797 = zext i8 %1796 to i64
  %1798 = tail call i64 @llvm.cttz.i64(i64 %1797, i1 false)
  %1799 = shl nuw nsw i64 %1798, 3
  %1800 = and i64 %1799, 56
  %1801 = add i64 %1800, %1789
  %1802 = inttoptr i64 %1801 to ptr
  %1803 = load i64, ptr %1802, align 8
  %1804 = and i64 %1803, 4294967295
  %1805 = add nsw i64 %1804, -1
  %1806 = mul nsw i64 %1805, %1767
  %1807 = icmp eq i8 %1796, 0
  %1808 = select i1 %1807, i64 0, i64 %1806
  %1809 = add nsw i64 %1808, %1765
  %1810 = inttoptr i64 %1809 to ptr
  tail call void @llvm.prefetch.p0(ptr %1810, i32 0, i32 3, i32 1)
  br i1 %1773, label %1811, label %1776
1811:
  %1812 = add nsw i64 %1809, %1774
  %1813 = inttoptr i64 %1812 to ptr
  tail call void @llvm.prefetch.p0(ptr %1813, i32 0, i32 3, i32 1)
  %1814 = add i64 %1775, %1809
  %1815 = inttoptr i64 %1814 to ptr
  tail call void @llvm.prefetch.p0(ptr %1815, i32 0, i32 3, i32 1)
  br label %1776
1816:
  store ptr null, ptr %4, align 8
  call fastcc void @1(ptr %4, ptr nonnull %0, i64 %31, i64 %34, i64 %1760)
  %1817 = sub nsw i64 %77, %605
  %1818 = load i64, ptr %68, align 8
  %1819 = add nsw i64 %1818, %606
  store i64 %1819, ptr %68, align 8
  %1820 = load i64, ptr %69, align 8
  %1821 = icmp eq i64 %1820, 0
  %1822 = select i1 %1821, i64 %609, i64 6
  %1823 = icmp eq i64 %1822, 0
  br i1 %1823, label %76, label %1859
1824:
  %1825 = phi i64 [ %1832, %1824 ], [ 0, %364 ]
  %1826 = shl nsw i64 %1825, 3
  %1827 = add nsw i64 %1826, %183
  %1828 = add nsw i64 %1826, %378
  %1829 = inttoptr i64 %1828 to ptr
  %1830 = inttoptr i64 %1827 to ptr
  %1831 = load <4 x i64>, ptr %1830, align 8
  store <4 x i64> %1831, ptr %1829, align 8
  %1832 = add nuw nsw i64 %1825, 4
  %1833 = add nuw nsw i64 %1825, 8
  %1834 = icmp sgt i64 %1833, %351
  br i1 %1834, label %1835, label %1824
1835:
  %1836 = and i64 %351, 2
  %1837 = icmp eq i64 %1836, 0
  br i1 %1837, label %1847, label %1838
1838:
  %1839 = phi i64 [ 0, %380 ], [ %1832, %1835 ]
  %1840 = shl nsw i64 %1839, 3
  %1841 = add nsw i64 %1840, %183
  %1842 = add nsw i64 %1840, %378
  %1843 = inttoptr i64 %1842 to ptr
  %1844 = inttoptr i64 %1841 to ptr
  %1845 = load <2 x i64>, ptr %1844, align 8
  store <2 x i64> %1845, ptr %1843, align 8
  %1846 = add nsw i64 %1839, 2
  br label %1847
1847:
  %1848 = phi i64 [ %1846, %1838 ], [ %1832, %1835 ], [ 0, %380 ]
  br i1 %357, label %1856, label %1849
1849:
  %1850 = shl i64 %1848, 3
  %1851 = add i64 %1850, %183
  %1852 = inttoptr i64 %1851 to ptr
  %1853 = load i64, ptr %1852, align 8
  %1854 = add i64 %1850, %378
  %1855 = inttoptr i64 %1854 to ptr
  store i64 %1853, ptr %1855, align 8
  br label %1856
1856:
  store i64 0, ptr %3, align 8
  call fastcc void @0(ptr %3, ptr nonnull %0, i64 %185, i64 %187)
  %1857 = load i64, ptr %3, align 8
  br label %414
1858:
  br i1 %25, label %445, label %583
1859:
  %1860 = phi i64 [ 2, %82 ], [ 2, %95 ], [ 2, %91 ], [ 2, %88 ], [ 2, %85 ], [ %1822, %1816 ], [ 1, %596 ], [ 1, %135 ], [ 3, %140 ], [ 1, %133 ], [ 5, %165 ]
  %1861 = phi i64 [ %77, %82 ], [ %77, %95 ], [ %77, %91 ], [ %77, %88 ], [ %77, %85 ], [ %1817, %1816 ], [ %77, %596 ], [ %77, %135 ], [ %77, %140 ], [ %77, %133 ], [ %77, %165 ]
  %1862 = phi i64 [ %78, %82 ], [ %78, %95 ], [ %78, %91 ], [ %78, %88 ], [ %78, %85 ], [ %608, %1816 ], [ %78, %596 ], [ %78, %135 ], [ %78, %140 ], [ %78, %133 ], [ %78, %165 ]
  store i64 %1862, ptr %35, align 8
  store i64 %1861, ptr %37, align 8
  ret i64 %1860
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
  br i1 %19, label %20, label %173
20:
  %21 = load i64, ptr %11, align 8
  %22 = getelementptr i8, ptr %0, i64 360
  %23 = getelementptr i8, ptr %0, i64 128
  %24 = getelementptr i8, ptr %0, i64 136
  %25 = inttoptr i64 %2 to ptr
  %26 = add nsw i64 %5, -1
  %27 = icmp slt i64 %5, 2
  %28 = and i64 %26, -9223372036854775807
  %29 = icmp eq i64 %28, 1
  %30 = lshr i64 %26, 1
  %31 = zext i1 %29 to i64
  %32 = add nuw nsw i64 %30, %31
  %33 = and i64 %5, 1
  %34 = icmp eq i64 %33, 0
  %35 = shl i64 %26, 3
  %36 = sub nsw i64 64, %21
  %37 = getelementptr i8, ptr %0, i64 80
  %38 = add i64 %2, 8
  %39 = inttoptr i64 %38 to ptr
  %40 = getelementptr i8, ptr %0, i64 152
  %41 = icmp eq i64 %32, 0
  %42 = select i1 %27, i1 true, i1 %41
  br label %43
43:
  %44 = phi i64 [ %18, %20 ], [ %168, %171 ]
  %45 = load i64, ptr %22, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = icmp eq i64 %47, 0
  br i1 %48, label %49, label %179
49:
  %50 = load i64, ptr %23, align 8
  %51 = add nsw i64 %50, %16
  %52 = load i64, ptr %24, align 8
  %53 = icmp sgt i64 %51, %52
  br i1 %53, label %179, label %54
54:
  %55 = sub nsw i64 %14, %44
  %56 = tail call i64 @llvm.smin.i64(i64 %55, i64 %16)
  %57 = load i64, ptr %25, align 8
  %58 = mul nsw i64 %44, %10
  %59 = add nsw i64 %57, %58
  %60 = icmp sgt i64 %56, 0
  br i1 %60, label %174, label %162
61:
  %62 = phi i64 [ -7046029254386353131, %174 ], [ %109, %89 ]
  br i1 %34, label %68, label %63
63:
  %64 = add i64 %178, %35
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = xor i64 %66, %62
  br label %68
68:
  %69 = phi i64 [ %67, %63 ], [ %62, %61 ]
  %70 = lshr i64 %69, 32
  %71 = xor i64 %70, %69
  %72 = mul i64 %71, -2960836687051489901
  %73 = lshr i64 %72, 32
  %74 = xor i64 %73, %72
  %75 = mul i64 %74, -2960836687051489901
  %76 = lshr i64 %75, 32
  %77 = xor i64 %76, %75
  %78 = or i64 %77, 4294967296
  %79 = shl i64 %175, 3
  %80 = add i64 %79, %7
  %81 = inttoptr i64 %80 to ptr
  store i64 %78, ptr %81, align 8
  %82 = lshr i64 %78, %36
  %83 = shl nsw i64 %82, 6
  %84 = add nsw i64 %83, %9
  %85 = inttoptr i64 %84 to ptr
  tail call void @llvm.prefetch.p0(ptr %85, i32 0, i32 3, i32 1)
  %86 = icmp eq i64 %56, %176
  br i1 %86, label %111, label %174
87:
  %88 = add i64 %178, 8
  br label %89
89:
  %90 = phi i64 [ -7046029254386353131, %87 ], [ %109, %89 ]
  %91 = phi i64 [ 0, %87 ], [ %94, %89 ]
  %92 = phi i64 [ %32, %87 ], [ %93, %89 ]
  %93 = add nsw i64 %92, -1
  %94 = add nuw i64 %91, 2
  %95 = shl i64 %91, 3
  %96 = add i64 %95, %178
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = xor i64 %98, -2960836687051489901
  %100 = add i64 %88, %95
  %101 = inttoptr i64 %100 to ptr
  %102 = load i64, ptr %101, align 8
  %103 = xor i64 %102, %90
  %104 = zext i64 %99 to i128
  %105 = zext i64 %103 to i128
  %106 = mul nuw i128 %105, %104
  %107 = lshr i128 %106, 64
  %108 = xor i128 %107, %106
  %109 = trunc i128 %108 to i64
  %110 = icmp sgt i64 %92, 1
  br i1 %110, label %89, label %61
111:
  %112 = load i64, ptr %37, align 8
  %113 = load i64, ptr %8, align 8
  %114 = load i64, ptr %6, align 8
  %115 = load i64, ptr %0, align 8
  %116 = shl nsw i64 %115, 3
  %117 = load i64, ptr %11, align 8
  %118 = sub nsw i64 64, %117
  %119 = icmp sgt i64 %115, 2
  %120 = lshr exact i64 %116, 1
  %121 = add i64 %116, -8
  br label %124
122:
  %123 = icmp eq i64 %126, %56
  br i1 %123, label %160, label %124
124:
  %125 = phi i64 [ 0, %111 ], [ %126, %122 ]
  %126 = add nuw nsw i64 %125, 1
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %114
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = lshr i64 %130, %118
  %132 = shl nsw i64 %131, 6
  %133 = add nsw i64 %132, %113
  %134 = inttoptr i64 %133 to ptr
  %135 = load <8 x i64>, ptr %134, align 64
  %136 = insertelement <8 x i64> poison, i64 %130, i64 0
  %137 = shufflevector <8 x i64> %136, <8 x i64> poison, <8 x i32> zeroinitializer
  %138 = xor <8 x i64> %137, %135
  %139 = icmp ult <8 x i64> %138, splat (i64 4294967296)
  %140 = bitcast <8 x i1> %139 to i8
  %141 = zext i8 %140 to i64
  %142 = tail call i64 @llvm.cttz.i64(i64 %141, i1 false)
  %143 = shl nuw nsw i64 %142, 3
  %144 = and i64 %143, 56
  %145 = add i64 %144, %133
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = and i64 %147, 4294967295
  %149 = add nsw i64 %148, -1
  %150 = mul nsw i64 %149, %116
  %151 = icmp eq i8 %140, 0
  %152 = select i1 %151, i64 0, i64 %150
  %153 = add nsw i64 %152, %112
  %154 = inttoptr i64 %153 to ptr
  tail call void @llvm.prefetch.p0(ptr %154, i32 0, i32 3, i32 1)
  br i1 %119, label %155, label %122
155:
  %156 = add nsw i64 %153, %120
  %157 = inttoptr i64 %156 to ptr
  tail call void @llvm.prefetch.p0(ptr %157, i32 0, i32 3, i32 1)
  %158 = add i64 %121, %153
  %159 = inttoptr i64 %158 to ptr
  tail call void @llvm.prefetch.p0(ptr %159, i32 0, i32 3, i32 1)
  br label %122
160:
  %161 = load i64, ptr %17, align 8
  br label %162
162:
  %163 = phi i64 [ %161, %160 ], [ %44, %54 ]
  %164 = load i64, ptr %39, align 8
  %165 = shl nsw i64 %163, 2
  %166 = add nsw i64 %165, %164
  call fastcc void @1(ptr %4, ptr nonnull %0, i64 %59, i64 %166, i64 %56)
  %167 = load i64, ptr %17, align 8
  %168 = add nsw i64 %167, %56
  store i64 %168, ptr %17, align 8
  %169 = load i64, ptr %40, align 8
  %170 = icmp eq i64 %169, 0
  br i1 %170, label %171, label %179
171:
  %172 = icmp slt i64 %168, %14
  br i1 %172, label %43, label %173
173:
  store i64 0, ptr %13, align 8
  store i64 0, ptr %17, align 8
  br label %179
174:
  %175 = phi i64 [ %176, %68 ], [ 0, %54 ]
  %176 = add nuw nsw i64 %175, 1
  %177 = mul nsw i64 %175, %10
  %178 = add nsw i64 %177, %59
  br i1 %42, label %61, label %87
179:
  %180 = phi i64 [ 0, %173 ], [ 6, %162 ], [ 1, %43 ], [ 3, %49 ]
  ret i64 %180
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
