; made from 399cd409df91b658eb3de6ad1b65791dcd239cc4ed61e66013587bfdcb6d2717
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @widen(ptr %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 104
  %6 = load i64, ptr %5, align 8
  %7 = getelementptr i8, ptr %0, i64 112
  %8 = load i64, ptr %7, align 8
  %9 = shl nuw i64 1, %8
  %10 = getelementptr i8, ptr %0, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = shl nsw i64 %11, 1
  %13 = add nsw i64 %12, 2
  %14 = tail call i64 @llvm.smin.i64(i64 %13, i64 %9)
  %15 = shl nsw i64 %14, 3
  %16 = icmp sgt i64 %15, %3
  br i1 %16, label %207, label %17
17:
  %18 = icmp sgt i64 %14, 0
  %19 = select i1 %18, i64 %15, i64 0
  %20 = icmp sgt i64 %19, 0
  br i1 %20, label %77, label %21
21:
  %22 = sub i64 %14, %9
  %23 = icmp slt i64 %22, 0
  br i1 %23, label %26, label %24
24:
  %25 = add nsw i64 %8, 1
  br label %32
26:
  %27 = sub nsw i64 0, %22
  %28 = add nsw i64 %8, 1
  %29 = sub nsw i64 63, %8
  %30 = shl i64 64, %28
  %31 = add nsw i64 %30, -1
  br label %87
32:
  %33 = phi i64 [ %25, %24 ], [ %28, %194 ]
  %34 = phi i64 [ 0, %24 ], [ %196, %194 ]
  br i1 %20, label %35, label %75
35:
  %36 = sub nsw i64 63, %8
  %37 = shl i64 64, %33
  %38 = add nsw i64 %37, -1
  br label %198
39:
  %40 = lshr i64 %205, %36
  %41 = shl nsw i64 %40, 6
  %42 = add nsw i64 %41, %6
  %43 = inttoptr i64 %42 to ptr
  %44 = load <16 x i32>, ptr %43, align 64
  %45 = shufflevector <16 x i32> %44, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %46 = icmp eq <8 x i32> %45, zeroinitializer
  %47 = bitcast <8 x i1> %46 to i8
  %48 = icmp eq i8 %47, 0
  br i1 %48, label %49, label %62
49:
  %50 = phi i64 [ %60, %49 ], [ 0, %39 ]
  %51 = phi i64 [ %53, %49 ], [ %41, %39 ]
  %52 = add nsw i64 %51, 64
  %53 = and i64 %52, %38
  %54 = add nsw i64 %53, %6
  %55 = inttoptr i64 %54 to ptr
  %56 = load <16 x i32>, ptr %55, align 64
  %57 = shufflevector <16 x i32> %56, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %58 = icmp eq <8 x i32> %57, zeroinitializer
  %59 = bitcast <8 x i1> %58 to i8
  %60 = add nuw nsw i64 %50, 1
  %61 = icmp eq i8 %59, 0
  br i1 %61, label %49, label %62
62:
  %63 = phi i64 [ %42, %39 ], [ %54, %49 ]
  %64 = phi i64 [ 0, %39 ], [ %60, %49 ]
  %65 = phi i8 [ %47, %39 ], [ %59, %49 ]
  %66 = tail call i8 @llvm.cttz.i8(i8 %65, i1 true)
  %67 = shl nuw nsw i8 %66, 3
  %68 = zext nneg i8 %67 to i64
  %69 = add i64 %63, %68
  %70 = inttoptr i64 %69 to ptr
  store i64 %205, ptr %70, align 8
  %71 = tail call i64 @llvm.smax.i64(i64 %64, i64 %199)
  br label %72
72:
  %73 = phi i64 [ %71, %62 ], [ %199, %198 ]
  %74 = icmp eq i64 %201, %19
  br i1 %74, label %75, label %198
75:
  %76 = phi i64 [ %34, %32 ], [ %73, %72 ]
  store i64 %33, ptr %7, align 8
  store i64 %76, ptr %10, align 8
  br label %207
77:
  %78 = phi i64 [ %79, %77 ], [ 0, %17 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = add i64 %80, %6
  %82 = inttoptr i64 %81 to ptr
  %83 = load i64, ptr %82, align 8
  %84 = add i64 %80, %2
  %85 = inttoptr i64 %84 to ptr
  store i64 %83, ptr %85, align 8
  store i64 0, ptr %82, align 8
  %86 = icmp eq i64 %79, %19
  br i1 %86, label %21, label %77
87:
  %88 = phi i64 [ %9, %26 ], [ %91, %194 ]
  %89 = phi i64 [ 0, %26 ], [ %196, %194 ]
  %90 = phi i64 [ %27, %26 ], [ %92, %194 ]
  %91 = add i64 %88, -1
  %92 = add nsw i64 %90, -1
  %93 = shl nsw i64 %91, 6
  %94 = add nsw i64 %93, %6
  %95 = shl nsw i64 %91, 1
  %96 = shl nsw i64 %91, 7
  %97 = add nsw i64 %96, %6
  %98 = inttoptr i64 %97 to ptr
  %99 = load <16 x i32>, ptr %98, align 64
  %100 = shufflevector <16 x i32> %99, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %101 = icmp eq <8 x i32> %100, zeroinitializer
  %102 = bitcast <8 x i1> %101 to i8
  %103 = zext i8 %102 to i64
  %104 = or disjoint i64 %103, 256
  %105 = tail call i64 @llvm.cttz.i64(i64 %104, i1 true)
  %106 = add nsw i64 %97, 64
  %107 = inttoptr i64 %106 to ptr
  %108 = load <16 x i32>, ptr %107, align 64
  %109 = shufflevector <16 x i32> %108, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %110 = icmp eq <8 x i32> %109, zeroinitializer
  %111 = bitcast <8 x i1> %110 to i8
  %112 = zext i8 %111 to i64
  %113 = or disjoint i64 %112, 256
  %114 = tail call i64 @llvm.cttz.i64(i64 %113, i1 true)
  br label %183
115:
  store i64 0, ptr %191, align 8
  %116 = lshr i64 %192, %29
  %117 = sub nsw i64 %116, %95
  %118 = trunc i64 %116 to i1
  %119 = select i1 %118, i64 %185, i64 %184
  %120 = icmp ugt i64 %117, 1
  %121 = icmp eq i64 %119, 8
  %122 = select i1 %120, i1 true, i1 %121
  br i1 %122, label %123, label %169
123:
  %124 = shl nsw i64 %116, 6
  %125 = add nsw i64 %124, %6
  %126 = inttoptr i64 %125 to ptr
  %127 = load <16 x i32>, ptr %126, align 64
  %128 = shufflevector <16 x i32> %127, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %129 = icmp eq <8 x i32> %128, zeroinitializer
  %130 = bitcast <8 x i1> %129 to i8
  %131 = icmp eq i8 %130, 0
  br i1 %131, label %132, label %145
132:
  %133 = phi i64 [ %143, %132 ], [ 0, %123 ]
  %134 = phi i64 [ %136, %132 ], [ %124, %123 ]
  %135 = add nsw i64 %134, 64
  %136 = and i64 %135, %31
  %137 = add nsw i64 %136, %6
  %138 = inttoptr i64 %137 to ptr
  %139 = load <16 x i32>, ptr %138, align 64
  %140 = shufflevector <16 x i32> %139, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %141 = icmp eq <8 x i32> %140, zeroinitializer
  %142 = bitcast <8 x i1> %141 to i8
  %143 = add nuw nsw i64 %133, 1
  %144 = icmp eq i8 %142, 0
  br i1 %144, label %132, label %145
145:
  %146 = phi i64 [ %125, %123 ], [ %137, %132 ]
  %147 = phi i64 [ 0, %123 ], [ %143, %132 ]
  %148 = phi i8 [ %130, %123 ], [ %142, %132 ]
  %149 = tail call i8 @llvm.cttz.i8(i8 %148, i1 true)
  %150 = shl nuw nsw i8 %149, 3
  %151 = zext nneg i8 %150 to i64
  %152 = add i64 %146, %151
  %153 = inttoptr i64 %152 to ptr
  store i64 %192, ptr %153, align 8
  %154 = tail call i64 @llvm.smax.i64(i64 %147, i64 %186)
  %155 = load <16 x i32>, ptr %98, align 64
  %156 = shufflevector <16 x i32> %155, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %157 = icmp eq <8 x i32> %156, zeroinitializer
  %158 = bitcast <8 x i1> %157 to i8
  %159 = zext i8 %158 to i64
  %160 = or disjoint i64 %159, 256
  %161 = tail call i64 @llvm.cttz.i64(i64 %160, i1 true)
  %162 = load <16 x i32>, ptr %107, align 64
  %163 = shufflevector <16 x i32> %162, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %164 = icmp eq <8 x i32> %163, zeroinitializer
  %165 = bitcast <8 x i1> %164 to i8
  %166 = zext i8 %165 to i64
  %167 = or disjoint i64 %166, 256
  %168 = tail call i64 @llvm.cttz.i64(i64 %167, i1 true)
  br label %178
169:
  %170 = shl nuw nsw i64 %117, 6
  %171 = add nsw i64 %170, %97
  %172 = shl i64 %119, 3
  %173 = add i64 %171, %172
  %174 = inttoptr i64 %173 to ptr
  store i64 %192, ptr %174, align 8
  %175 = add nsw i64 %117, %185
  %176 = add i64 %184, 1
  %177 = sub i64 %176, %117
  br label %178
178:
  %179 = phi i64 [ %154, %145 ], [ %186, %169 ]
  %180 = phi i64 [ %168, %145 ], [ %175, %169 ]
  %181 = phi i64 [ %161, %145 ], [ %177, %169 ]
  %182 = icmp eq i64 %188, 8
  br i1 %182, label %194, label %183
183:
  %184 = phi i64 [ %105, %87 ], [ %181, %178 ]
  %185 = phi i64 [ %114, %87 ], [ %180, %178 ]
  %186 = phi i64 [ 0, %87 ], [ %179, %178 ]
  %187 = phi i64 [ 0, %87 ], [ %188, %178 ]
  %188 = add nuw nsw i64 %187, 1
  %189 = shl i64 %187, 3
  %190 = add i64 %94, %189
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 8
  %193 = icmp eq i64 %192, 0
  br i1 %193, label %194, label %115
194:
  %195 = phi i64 [ %179, %178 ], [ %186, %183 ]
  %196 = tail call i64 @llvm.smax.i64(i64 %195, i64 %89)
  %197 = icmp sgt i64 %90, 1
  br i1 %197, label %87, label %32
198:
  %199 = phi i64 [ %34, %35 ], [ %73, %72 ]
  %200 = phi i64 [ 0, %35 ], [ %201, %72 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = add i64 %202, %2
  %204 = inttoptr i64 %203 to ptr
  %205 = load i64, ptr %204, align 8
  %206 = icmp eq i64 %205, 0
  br i1 %206, label %72, label %39
207:
  %208 = phi i64 [ 0, %75 ], [ %15, %4 ]
  ret i64 %208
}
define i64 @lookup(ptr readonly %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 104
  %5 = load i64, ptr %4, align 8
  %6 = getelementptr i8, ptr %0, i64 112
  %7 = load i64, ptr %6, align 8
  %8 = getelementptr i8, ptr %0, i64 80
  %9 = load i64, ptr %8, align 8
  %10 = load i64, ptr %0, align 8
  %11 = getelementptr i8, ptr %0, i64 400
  %12 = load i64, ptr %11, align 8
  %13 = add nsw i64 %12, -1
  %14 = icmp slt i64 %12, 2
  br i1 %14, label %15, label %132
15:
  %16 = phi i64 [ -7046029254386353131, %132 ], [ -7046029254386353131, %3 ], [ %161, %141 ]
  %17 = and i64 %12, 1
  %18 = icmp eq i64 %17, 0
  br i1 %18, label %25, label %19
19:
  %20 = shl i64 %13, 3
  %21 = add i64 %20, %2
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = xor i64 %23, %16
  br label %25
25:
  %26 = phi i64 [ %24, %19 ], [ %16, %15 ]
  %27 = lshr i64 %26, 32
  %28 = xor i64 %27, %26
  %29 = mul i64 %28, -2960836687051489901
  %30 = lshr i64 %29, 32
  %31 = xor i64 %30, %29
  %32 = mul i64 %31, -2960836687051489901
  %33 = lshr i64 %32, 32
  %34 = xor i64 %33, %32
  %35 = or i64 %34, 4294967296
  %36 = shl i64 64, %7
  %37 = add nsw i64 %36, -1
  %38 = sub nsw i64 64, %7
  %39 = lshr i64 %35, %38
  %40 = shl nsw i64 %39, 6
  %41 = lshr i64 %35, 32
  %42 = trunc nuw i64 %41 to i32
  %43 = insertelement <8 x i32> poison, i32 %42, i64 0
  %44 = shufflevector <8 x i32> %43, <8 x i32> poison, <8 x i32> zeroinitializer
  %45 = shl nsw i64 %10, 3
  %46 = icmp sgt i64 %12, 3
  %47 = and i64 %12, 2
  %48 = icmp eq i64 %47, 0
  br label %49
49:
  %50 = phi i64 [ %40, %25 ], [ %128, %126 ]
  %51 = add nsw i64 %50, %5
  %52 = inttoptr i64 %51 to ptr
  %53 = load <16 x i32>, ptr %52, align 64
  %54 = shufflevector <16 x i32> %53, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %55 = icmp eq <8 x i32> %54, %44
  %56 = bitcast <8 x i1> %55 to i8
  %57 = icmp eq i8 %56, 0
  br i1 %57, label %122, label %58
58:
  %59 = zext i8 %56 to i64
  br label %60
60:
  %61 = phi i64 [ %120, %118 ], [ %59, %58 ]
  %62 = tail call i64 @llvm.cttz.i64(i64 %61, i1 false)
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %51
  %65 = inttoptr i64 %64 to ptr
  %66 = load i64, ptr %65, align 8
  %67 = and i64 %66, 4294967295
  %68 = add nsw i64 %67, -1
  %69 = mul nsw i64 %45, %68
  %70 = add nsw i64 %69, %9
  br i1 %46, label %71, label %88
71:
  %72 = phi i64 [ %85, %71 ], [ 0, %60 ]
  %73 = phi i64 [ %84, %71 ], [ 0, %60 ]
  %74 = shl nsw i64 %72, 3
  %75 = add nsw i64 %74, %70
  %76 = add nsw i64 %74, %2
  %77 = inttoptr i64 %75 to ptr
  %78 = load <4 x i64>, ptr %77, align 8
  %79 = inttoptr i64 %76 to ptr
  %80 = load <4 x i64>, ptr %79, align 8
  %81 = icmp ne <4 x i64> %78, %80
  %82 = bitcast <4 x i1> %81 to i4
  %83 = zext i4 %82 to i64
  %84 = or i64 %73, %83
  %85 = add nuw nsw i64 %72, 4
  %86 = add nuw nsw i64 %72, 8
  %87 = icmp sgt i64 %86, %12
  br i1 %87, label %88, label %71
88:
  %89 = phi i64 [ 0, %60 ], [ %85, %71 ]
  %90 = phi i64 [ 0, %60 ], [ %84, %71 ]
  br i1 %48, label %104, label %91
91:
  %92 = shl nsw i64 %89, 3
  %93 = add nsw i64 %92, %70
  %94 = add nsw i64 %92, %2
  %95 = inttoptr i64 %93 to ptr
  %96 = load <2 x i64>, ptr %95, align 8
  %97 = inttoptr i64 %94 to ptr
  %98 = load <2 x i64>, ptr %97, align 8
  %99 = icmp ne <2 x i64> %96, %98
  %100 = bitcast <2 x i1> %99 to i2
  %101 = zext i2 %100 to i64
  %102 = or i64 %90, %101
  %103 = add nsw i64 %89, 2
  br label %104
104:
  %105 = phi i64 [ %103, %91 ], [ %89, %88 ]
  %106 = phi i64 [ %102, %91 ], [ %90, %88 ]
  br i1 %18, label %129, label %107
107:
  %108 = shl i64 %105, 3
  %109 = add i64 %108, %70
  %110 = inttoptr i64 %109 to ptr
  %111 = load i64, ptr %110, align 8
  %112 = add i64 %108, %2
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp ne i64 %111, %114
  %116 = zext i1 %115 to i64
  %117 = or i64 %106, %116
  br label %129
118:
  %119 = add nsw i64 %61, -1
  %120 = and i64 %119, %61
  %121 = icmp eq i64 %120, 0
  br i1 %121, label %122, label %60
122:
  %123 = icmp eq <8 x i32> %54, zeroinitializer
  %124 = bitcast <8 x i1> %123 to i8
  %125 = icmp eq i8 %124, 0
  br i1 %125, label %126, label %163
126:
  %127 = add nsw i64 %50, 64
  %128 = and i64 %127, %37
  br label %49
129:
  %130 = phi i64 [ %117, %107 ], [ %106, %104 ]
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %163, label %118
132:
  %133 = and i64 %13, -9223372036854775807
  %134 = icmp eq i64 %133, 1
  %135 = lshr i64 %13, 1
  %136 = zext i1 %134 to i64
  %137 = add nuw nsw i64 %135, %136
  %138 = icmp eq i64 %137, 0
  br i1 %138, label %15, label %139
139:
  %140 = add i64 %2, 8
  br label %141
141:
  %142 = phi i64 [ -7046029254386353131, %139 ], [ %161, %141 ]
  %143 = phi i64 [ 0, %139 ], [ %146, %141 ]
  %144 = phi i64 [ %137, %139 ], [ %145, %141 ]
  %145 = add nsw i64 %144, -1
  %146 = add nuw i64 %143, 2
  %147 = shl i64 %143, 3
  %148 = add i64 %147, %2
  %149 = inttoptr i64 %148 to ptr
  %150 = load i64, ptr %149, align 8
  %151 = xor i64 %150, -2960836687051489901
  %152 = add i64 %140, %147
  %153 = inttoptr i64 %152 to ptr
  %154 = load i64, ptr %153, align 8
  %155 = xor i64 %154, %142
  %156 = zext i64 %151 to i128
  %157 = zext i64 %155 to i128
  %158 = mul nuw i128 %157, %156
  %159 = lshr i128 %158, 64
  %160 = xor i128 %159, %158
  %161 = trunc i128 %160 to i64
  %162 = icmp samesign ugt i64 %144, 1
  br i1 %162, label %141, label %15
163:
  %164 = phi i64 [ %68, %129 ], [ -1, %122 ]
  ret i64 %164
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
