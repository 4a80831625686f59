; made from f0a8ec8ef9517d4580c9656a448f5d7bdae36c699723145e3f385b364fae0513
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
  br i1 %14, label %15, label %138
15:
  %16 = phi i64 [ -7046029254386353131, %138 ], [ -7046029254386353131, %3 ], [ %167, %147 ]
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
  %47 = add i64 %2, -32
  %48 = and i64 %12, 2
  %49 = icmp eq i64 %48, 0
  %50 = inttoptr i64 %2 to ptr
  %51 = shl nsw i64 %12, 3
  %52 = add i64 %51, -32
  %53 = add i64 %47, %51
  %54 = inttoptr i64 %53 to ptr
  %55 = icmp eq i64 %12, 4
  br label %56
56:
  %57 = phi i64 [ %40, %25 ], [ %134, %132 ]
  %58 = add nsw i64 %57, %5
  %59 = inttoptr i64 %58 to ptr
  %60 = load <16 x i32>, ptr %59, align 64
  %61 = shufflevector <16 x i32> %60, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %62 = icmp eq <8 x i32> %61, %44
  %63 = bitcast <8 x i1> %62 to i8
  %64 = icmp eq i8 %63, 0
  br i1 %64, label %128, label %65
65:
  %66 = zext i8 %63 to i64
  br label %67
67:
  %68 = phi i64 [ %126, %124 ], [ %66, %65 ]
  %69 = tail call i64 @llvm.cttz.i64(i64 %68, i1 false)
  %70 = shl nuw nsw i64 %69, 3
  %71 = add i64 %70, %58
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = and i64 %73, 4294967295
  %75 = add nsw i64 %74, -1
  %76 = mul nsw i64 %45, %75
  %77 = add nsw i64 %76, %9
  br i1 %46, label %78, label %103
78:
  %79 = add i64 %52, %77
  %80 = inttoptr i64 %79 to ptr
  %81 = load <4 x i64>, ptr %80, align 8
  %82 = load <4 x i64>, ptr %54, align 8
  %83 = icmp ne <4 x i64> %81, %82
  %84 = bitcast <4 x i1> %83 to i4
  %85 = zext i4 %84 to i64
  br i1 %55, label %135, label %86
86:
  %87 = phi i64 [ %100, %86 ], [ 0, %78 ]
  %88 = phi i64 [ %99, %86 ], [ %85, %78 ]
  %89 = shl nsw i64 %87, 3
  %90 = add nsw i64 %89, %77
  %91 = add nsw i64 %89, %2
  %92 = inttoptr i64 %90 to ptr
  %93 = load <4 x i64>, ptr %92, align 8
  %94 = inttoptr i64 %91 to ptr
  %95 = load <4 x i64>, ptr %94, align 8
  %96 = icmp ne <4 x i64> %93, %95
  %97 = bitcast <4 x i1> %96 to i4
  %98 = zext i4 %97 to i64
  %99 = or i64 %88, %98
  %100 = add nuw nsw i64 %87, 4
  %101 = add nuw nsw i64 %87, 8
  %102 = icmp slt i64 %101, %12
  br i1 %102, label %86, label %135
103:
  br i1 %49, label %111, label %104
104:
  %105 = inttoptr i64 %77 to ptr
  %106 = load <2 x i64>, ptr %105, align 8
  %107 = load <2 x i64>, ptr %50, align 8
  %108 = icmp ne <2 x i64> %106, %107
  %109 = bitcast <2 x i1> %108 to i2
  %110 = zext i2 %109 to i64
  br label %111
111:
  %112 = phi i64 [ 16, %104 ], [ 0, %103 ]
  %113 = phi i64 [ %110, %104 ], [ 0, %103 ]
  br i1 %18, label %135, label %114
114:
  %115 = add i64 %112, %77
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add i64 %112, %2
  %119 = inttoptr i64 %118 to ptr
  %120 = load i64, ptr %119, align 8
  %121 = icmp ne i64 %117, %120
  %122 = zext i1 %121 to i64
  %123 = or i64 %113, %122
  br label %135
124:
  %125 = add nsw i64 %68, -1
  %126 = and i64 %125, %68
  %127 = icmp eq i64 %126, 0
  br i1 %127, label %128, label %67
128:
  %129 = icmp eq <8 x i32> %61, zeroinitializer
  %130 = bitcast <8 x i1> %129 to i8
  %131 = icmp eq i8 %130, 0
  br i1 %131, label %132, label %169
132:
  %133 = add nsw i64 %57, 64
  %134 = and i64 %133, %37
  br label %56
135:
  %136 = phi i64 [ %85, %78 ], [ %113, %111 ], [ %123, %114 ], [ %99, %86 ]
  %137 = icmp eq i64 %136, 0
  br i1 %137, label %169, label %124
138:
  %139 = and i64 %13, -9223372036854775807
  %140 = icmp eq i64 %139, 1
  %141 = lshr i64 %13, 1
  %142 = zext i1 %140 to i64
  %143 = add nuw nsw i64 %141, %142
  %144 = icmp eq i64 %143, 0
  br i1 %144, label %15, label %145
145:
  %146 = add i64 %2, 8
  br label %147
147:
  %148 = phi i64 [ -7046029254386353131, %145 ], [ %167, %147 ]
  %149 = phi i64 [ 0, %145 ], [ %152, %147 ]
  %150 = phi i64 [ %143, %145 ], [ %151, %147 ]
  %151 = add nsw i64 %150, -1
  %152 = add nuw i64 %149, 2
  %153 = shl i64 %149, 3
  %154 = add i64 %153, %2
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = xor i64 %156, -2960836687051489901
  %158 = add i64 %146, %153
  %159 = inttoptr i64 %158 to ptr
  %160 = load i64, ptr %159, align 8
  %161 = xor i64 %160, %148
  %162 = zext i64 %157 to i128
  %163 = zext i64 %161 to i128
  %164 = mul nuw i128 %163, %162
  %165 = lshr i128 %164, 64
  %166 = xor i128 %165, %164
  %167 = trunc i128 %166 to i64
  %168 = icmp samesign ugt i64 %150, 1
  br i1 %168, label %147, label %15
169:
  %170 = phi i64 [ %75, %135 ], [ -1, %128 ]
  ret i64 %170
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
